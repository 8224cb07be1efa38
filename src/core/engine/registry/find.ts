import { isIpAddress, isLoopback } from '../../sim/net/ip-address.ts';
import type { Process } from '../../sim/process.ts';
import type { EngineContext } from '../engine-context.ts';
import { familiarName, type ImageReference } from '../images/reference.ts';
import type { Credentials } from '../../formats/registry-auth.ts';
import type { Lookup } from './registry.ts';
import type { RegistrySession } from './session.ts';
import { registrySession } from './lazy.ts';
import { noteUnknownAddress } from '../../sim/net/unknown-address.ts';
import { addressInHosts } from '../../formats/name-server.ts';

/** Looks up an image in its registry, which may be external or run in the cluster. */
export function* findImage(
	context: EngineContext,
	reference: ImageReference,
	credentials?: Credentials
): Process<Lookup> {
	const session = yield* sessionWith(context, reference.domain, credentials);
	if (session) return yield* session.find(reference);
	const found = yield* context.registry.find(reference, context.registryClient, credentials);
	if (context.registry.requiresLogin(reference.domain))
		context.sim.trace.emit({ type: 'image.private', where: context.where, registry: reference.domain });
	const original = 'manifest' in found && found.manifest.original;
	const name = familiarName(reference);
	if (original)
		context.sim.notes.show(`Swarmlab can't reach the author's registry, so ${original} stands in for ${name}.`);
	return found;
}

export function noteStandInRegistry({ sim }: EngineContext, domain: string): void {
	sim.notes.show(
		`Swarmlab uses a stand-in for the registry ${domain}. It accepts any login, and what you push stays in the simulation.`
	);
}

/** Opens a session with a registry in the cluster. Returns undefined for external registries. */
export function* sessionWith(
	context: EngineContext,
	domain: string,
	credentials: Credentials | undefined
): Process<RegistrySession | undefined> {
	const address = addressOf(context, domain.replace(/:\d+$/, ''));
	if (address === undefined) return undefined;
	const { registry, net } = context;
	const machine = net.find(address);
	const isInCluster = isLoopback(address) || (machine !== undefined && !machine.distant);
	if (registry.hasStandIns && !(isInCluster && registry.mayRunInCluster)) return undefined;
	noteUnknownAddress(net, address);
	const code = yield* registrySession.load();
	return new code.RegistrySession(context, domain, address, credentials);
}

/** Resolves a registry host that is an IP address, localhost, a machine name or an /etc/hosts entry. */
function addressOf({ net, files }: EngineContext, host: string): string | undefined {
	if (isIpAddress(host)) return host;
	if (/(^|\.)localhost$/.test(host)) return '127.0.0.1';
	const machine = net.find(host);
	return addressInHosts(files, host) ?? (machine && !machine.distant ? machine.address : undefined);
}
