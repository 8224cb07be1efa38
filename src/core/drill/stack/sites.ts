import { checkOf, networksOf, type Service } from './services.ts';

/** An address at which simulated visitors can reach a service. */
export interface Site {
	/** The address in the format of the `visitors` command. */
	address: string;
	service: string;
	/** Name of the proxy service in front of the site, or '' if there's none. */
	proxy: string;
	/** True if the service's program is simulated, so it calls other services like the real program does. */
	callsOthers?: boolean;
}

/** Well-known ports that don't serve HTTP, such as those of databases, mail and SSH. */
const NOT_WEB = new Set([21, 22, 25, 53, 465, 587, 993, 1433, 1883, 2181, 3306, 5432, 5672, 6379, 9092, 11211, 27017]);
const TRAEFIK_DASHBOARD = 8080;

function webPorts({ config }: Service): { published: number; target: number }[] {
	return (config.ports ?? []).flatMap(({ protocol = 'tcp', published = 0, target = 0 }) =>
		protocol === 'tcp' && !NOT_WEB.has(target) ? [{ published, target }] : []
	);
}

/**
 * Returns a service's labels and its container labels, since users often put proxy labels on the container by mistake.
 */
const labelsOf = ({ config }: Service): [string, string][] => [
	...(config.deploy?.labels ?? []),
	...(config.labels ?? [])
];

/**
 * Returns the port that a service's settings tell a proxy to forward to. Supports Traefik, Caddy, Docker Flow Proxy and
 * nginx-proxy.
 */
export function proxiedPort(service: Service): number | undefined {
	const labels = labelsOf(service);
	if (labels.some(([key, value]) => key === 'traefik.enable' && value === 'false')) return undefined;
	// Ignore Traefik itself, because the port label for its dashboard is a dummy value.
	if (service.image.isTraefik) return undefined;
	const key = /^(traefik\.http\.services\..*\.server\.port|traefik\.(\w+\.)?port|com\.df\.port|caddy.*reverse_proxy)$/i;
	const { environment } = service.config;
	const port =
		labels.find(([name]) => key.test(name))?.[1] ??
		(environment?.has('VIRTUAL_HOST') ? (environment.get('VIRTUAL_PORT') ?? '80') : '');
	return Number(/\d+/.exec(port)?.[0]) || undefined;
}

/**
 * Guesses the port that an unknown program listens on.
 * @param texts the stack's configuration, which is searched for `service:port`
 */
export function likelyPort(service: Service, texts: string): number {
	const mentioned = [...texts.matchAll(/([\w.-]{1,64}):(\d{2,5})\b/g)].find(
		([, host]) => host === service.name || host!.endsWith(`_${service.name}`) || host === `tasks.${service.name}`
	);
	const checked = /(?:localhost|127\.0\.0\.1):(\d+)/.exec(checkOf(service));
	const ports = webPorts(service).map(({ target }) => target);
	const exposed = service.hints.ports ?? [];
	const published =
		ports.find((port) => exposed.includes(port)) ??
		ports.find((port) => port === 80) ??
		ports.find((port) => port !== 443);
	const found = proxiedPort(service) ?? published ?? Number(mentioned?.[2] ?? checked?.[1] ?? exposed[0]);
	return found > 0 && found < 65_536 ? found : 80;
}

/**
 * Replaces `localhost` and IP addresses in a Traefik rule with a test hostname, so that simulated visitors can reach
 * the site from outside.
 */
const reachable = (rule: string): string => rule.replace(/(?<=[`"])(localhost|\d+(\.\d+){3})(?=[`"])/g, 'site.$1.test');

/**
 * Returns the Traefik labels that the drill must override: unreachable hosts in rules, and the scheme for stand-in
 * images, which only serve plain HTTP.
 */
export const labelsToChange = ({ config }: Service, isStandIn: boolean): [string, string][] =>
	[...(config.deploy?.labels ?? [])].flatMap(([key, value]): [string, string][] => {
		const isScheme = isStandIn && /^traefik\..*\.server\.scheme$/i.test(key);
		const wanted = isScheme ? 'http' : /^traefik\..*\.rule$/i.test(key) ? reachable(value) : value;
		return wanted === value ? [] : [[key, wanted]];
	});

/** Returns the addresses at which Traefik may route requests to a service, most likely first. */
export function routesTo(service: Service, proxy: Service): Site[] {
	const labels = labelsOf(service);
	const rule = labels.find(([key]) => /^traefik\.http\.routers\..*\.rule$/i.test(key))?.[1];
	if (rule === undefined || service === proxy || labels.some((label) => label.join('=') === 'traefik.enable=false'))
		return [];
	const host = /\bHost\([`"]([\w.-]+)/.exec(reachable(rule))?.[1] ?? 'site.test';
	const path = /\bPath(?:Prefix)?\([`"](\/[\w./-]*)/.exec(rule)?.[1] ?? '';
	const ports = webPorts(proxy).filter(({ published }) => published > 0);
	const entrances = ports.filter(({ target }) => target !== TRAEFIK_DASHBOARD || ports.length === 1).slice(0, 2);
	return entrances.map(({ published, target }) => ({
		address: addressOf(host, published, target, path),
		service: service.name,
		proxy: proxy.name
	}));
}

/**
 * Returns sites for a service's published web ports.
 * @param ports the ports that the swarm has published
 * @param only if set, the only container port that's listening
 */
export function portSites(
	service: Service,
	ports: readonly { protocol: string; published: number; target: number }[],
	only: number | undefined
): Site[] {
	if (service.isJob || (!service.image.isWeb && only === undefined) || service.image.isTraefik) return [];
	return ports
		.filter(({ protocol, published, target }) => protocol === 'tcp' && published > 0 && !NOT_WEB.has(target))
		.filter(({ target }) => only === undefined || target === only)
		.slice(0, 3)
		.map(({ published, target }) => ({
			address: target === 443 && only === undefined ? addressOf('site.test', published, target, '') : String(published),
			service: service.name,
			proxy: ''
		}));
}

function addressOf(host: string, published: number, target: number, path: string): string {
	const isSecure = target === 443 || target === 8443;
	return `${isSecure ? 'https://' : ''}${host}${published === (isSecure ? 443 : 80) ? '' : `:${published}`}${path}`;
}

export const hasOwnSite = ({ name }: Service, sites: readonly Site[]): boolean =>
	sites.some(({ service, proxy }) => service === name || proxy === name);

/**
 * Returns the sites that a service's failure could affect: its own or, if it has none, those of services on the same
 * networks.
 */
export function sitesNeeding(service: Service, sites: readonly Site[], all: readonly Service[]): Site[] {
	if (hasOwnSite(service, sites)) return sites.filter((site) => [site.service, site.proxy].includes(service.name));
	const own = networksOf(service);
	const neighbours = all.filter((other) => networksOf(other).some((network) => own.includes(network)));
	return sites.filter((site) => site.callsOthers && neighbours.some(({ name }) => name === site.service));
}

/** Returns the label that makes Traefik use a service's virtual IP, or '' if the service isn't behind Traefik. */
export function balancerLabel({ name, config }: Service, sites: readonly Site[], all: readonly Service[]): string {
	const proxy = all.find((one) => sites.some((site) => site.service === name && site.proxy === one.name));
	if (!proxy?.image.isTraefik) return '';
	// Traefik renamed its labels in 3.2.2, and refuses a service that has both kinds.
	const isOld =
		/:v?(2\b|3\.[01]\b|3\.2\.[01]\b)/.test(proxy.config.image ?? '') ||
		[...(config.deploy?.labels?.keys() ?? [])].some((key) => key.startsWith('traefik.docker.'));
	return `traefik.${isOld ? 'docker' : 'swarm'}.lbswarm=true`;
}
