import { isIpAddress } from '../../sim/net/ip-address.ts';
import type { Process } from '../../sim/process.ts';
import type { EngineContext } from '../engine-context.ts';
import type { ImageReference } from '../images/reference.ts';
import type { Credentials } from './credentials.ts';
import type { Lookup } from './registry.ts';
import type { RegistrySession } from './session.ts';
import { registrySession } from './late.ts';
import { noteUnknownAddress } from '../../sim/net/unknown-address.ts';
import { addressInHosts } from '../../formats/name-server.ts';

/** Asks the registry that a reference names, whether it's outside or on a machine. */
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

/** For a registry that's reached through the network between the machines; undefined for those outside. */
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

/** Of an address, a machine, or a name in /etc/hosts. */
function addressOf({ net, files }: EngineContext, host: string): string | undefined {
	if (isIpAddress(host)) return host;
	if (/(^|\.)localhost$/.test(host)) return '127.0.0.1';
	const machine = net.find(host);
	return addressInHosts(files, host) ?? (machine && !machine.distant ? machine.address : undefined);
}
