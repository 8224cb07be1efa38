import type { MessageParams, RouteCause } from '../report.ts';

type Message = (facts: MessageParams) => readonly [headline: string, happened: string, advice: string];

const headline = (service: string): string => `The proxy doesn't get visitors to \`${service}\`.`;
const unrouted =
	(advice: string): Message =>
	({ service, name, detail }) => [headline(service), `Requests to ${name} failed: ${detail}.`, advice];

/** Messages for services that Traefik doesn't route to. */
export const routeFindings: Record<RouteCause, Message> = {
	noEntryPoint: unrouted('Give Traefik an entry point on that port, or publish the port that its entry point uses.'),
	noSwarmProvider: unrouted(
		'Traefik 3 only reads service labels with `providers.swarm`, so turn that on. `providers.docker` only sees the containers on its own node.'
	),
	noSwarmMode: unrouted(
		'Traefik 2 only reads service labels in swarm mode. Set `providers.docker.swarmMode` to `true`.'
	),
	settingsIgnored: unrouted(
		'Traefik ignores your provider settings, because it only uses the first source that it finds: a configuration file, flags, or the environment. Put all its settings in one of them.'
	),
	noSocket: unrouted("Traefik can't reach Docker. Mount `/var/run/docker.sock` in its container."),
	proxyTooOld: unrouted(
		'Docker refuses the API version that this Traefik uses. Upgrade it to at least 3.6.1 or 2.11.31.'
	),
	containerLabels: unrouted('In a swarm, Traefik ignores container labels. Move the `traefik` labels under `deploy`.'),
	notEnabled: unrouted('`exposedByDefault` is off, so add the label `traefik.enable=true`.'),
	filteredOut: unrouted(
		"The `constraints` of Traefik's provider exclude this service. Add the label that they ask for."
	),
	noPortLabel: unrouted(
		"Traefik can't detect a swarm service's port. Add the label `traefik.http.services.NAME.loadbalancer.server.port`."
	),
	noSharedNetwork: unrouted('The service and Traefik have no network in common. Connect both to one overlay network.'),
	wrongNetwork: unrouted(
		"Traefik can pick a network that it isn't connected to. Set the label `traefik.swarm.network` (`traefik.docker.network` before 3.2.2) to the shared network's full name, as `docker network ls` shows it."
	),
	proxyError: ({ service, name, detail }) => [
		headline(service),
		`Requests to ${name} failed, and Traefik's log says: “${detail}”`,
		''
	],
	noRoute: unrouted("Check that the router's rule, entry points and TLS settings fit that address.")
};
