import { isIpAddress } from '../../sim/net/ip-address.ts';
import type { Process } from '../../sim/process.ts';
import type { EngineContext } from '../engine-context.ts';
import type { ImageReference } from '../images/reference.ts';
import type { Credentials } from './credentials.ts';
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
	return yield* session
		? session.find(reference)
		: context.registry.find(reference, context.registryClient, credentials);
}

/** Opens a session with a registry in the cluster. Returns undefined for external registries. */
export function* sessionWith(
	context: EngineContext,
	domain: string,
	credentials: Credentials | undefined
): Process<RegistrySession | undefined> {
	const address = addressOf(context, domain.replace(/:\d+$/, ''));
	if (address === undefined) return undefined;
	noteUnknownAddress(context.net, address);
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
