import type { EndpointSettings } from '../../../api/wire/network.ts';
import { ValueError } from '../../errors.ts';
import type { FlagValues } from '../../flags.ts';
import type { NetworkAttachment } from '../../values/network-attachment.ts';
import { isUserDefinedNetwork } from '../../../api/wire/predefined-networks.ts';

/** The endpoint settings that the client sends if no options are set. */
export const EMPTY_ENDPOINT: EndpointSettings = {
	IPAMConfig: null,
	Links: null,
	Aliases: null,
	MacAddress: '',
	DriverOpts: null,
	GwPriority: 0,
	NetworkID: '',
	EndpointID: '',
	Gateway: '',
	IPAddress: '',
	IPPrefixLen: 0,
	IPv6Gateway: '',
	GlobalIPv6Address: '',
	GlobalIPv6PrefixLen: 0,
	DNSNames: null
};

/** Flags that apply to the first network, as [flag, field, conflict message], in docker/cli's order. */
const FIRST_NETWORK_FLAGS = [
	['network-alias', 'Aliases', '--network-alias and per-network alias'],
	['link', 'Links', '--link and per-network links'],
	['ip', 'IPv4Address', '--ip and per-network IPv4 address'],
	['ip6', 'IPv6Address', '--ip6 and per-network IPv6 address'],
	['mac-address', 'MacAddress', '--mac-address and per-network MAC address'],
	['link-local-ip', 'LinkLocalIPs', '--link-local-ip and per-network link-local IP addresses']
] as const;

/** Returns the values of `--network` and its alias `--net`. */
function networksOf(flags: FlagValues): NetworkAttachment[] {
	return [...flags.all<NetworkAttachment>('net'), ...flags.all<NetworkAttachment>('network')];
}

export function networkMode(flags: FlagValues): string {
	return networksOf(flags)[0]?.Target ?? 'default';
}

/**
 * Builds the network endpoints of a new container. Source: docker/cli container/opts.go, parseNetworkOpts. @throws
 * ValueError
 */
export function endpointsOf(flags: FlagValues): Record<string, EndpointSettings> {
	const given = networksOf(flags);
	const wanted: NetworkAttachment[] = given.length > 0 ? given : [{ Target: 'default' }];
	const endpoints: Record<string, EndpointSettings> = {};
	for (const [i, attachment] of wanted.entries()) {
		const endpoint = endpointOf(i === 0 ? withFlags(attachment, flags) : attachment);
		const { Target: name } = attachment;
		if (endpoints[name]) throw new ValueError(`network "${name}" is specified multiple times`);
		// A single network without options needs no endpoint, because HostConfig.NetworkMode already names it.
		if (given.length === 1 && JSON.stringify(endpoint) === JSON.stringify(EMPTY_ENDPOINT)) continue;
		endpoints[name] = endpoint;
	}
	const kinds = new Set(given.map(({ Target }) => isUserDefinedNetwork(Target)));
	if (kinds.size > 1) {
		throw new ValueError('conflicting options: cannot attach both user-defined and non-user-defined network-modes');
	}
	return endpoints;
}

function withFlags(attachment: NetworkAttachment, flags: FlagValues): NetworkAttachment {
	const whole: NetworkAttachment = { ...attachment };
	for (const [flag, field, both] of FIRST_NETWORK_FLAGS) {
		if (!flags.changed(flag) || flags.string(flag) === '') continue;
		const before = attachment[field];
		if (before !== undefined && before.length > 0) {
			throw new ValueError(`conflicting options: cannot specify both ${both}`);
		}
		// Links on the default network are legacy links, which belong in HostConfig.Links instead.
		if (field === 'Links' && !isUserDefinedNetwork(attachment.Target)) continue;
		if (field === 'Aliases' || field === 'Links' || field === 'LinkLocalIPs') whole[field] = flags.list(flag);
		else whole[field] = flags.string(flag);
	}
	return whole;
}

function endpointOf(attachment: NetworkAttachment): EndpointSettings {
	const { Target, Aliases = [], Links = [], LinkLocalIPs = [], IPv4Address, IPv6Address, MacAddress } = attachment;
	if (Target.trim() === '') throw new ValueError('no name set for network');
	if (!isUserDefinedNetwork(Target) && Aliases.length > 0) {
		throw new ValueError('network-scoped aliases are only supported for user-defined networks');
	}
	if (!isUserDefinedNetwork(Target) && Links.length > 0) {
		throw new ValueError('links are only supported for user-defined networks');
	}
	if (MacAddress) checkMac(MacAddress);
	const hasAddresses = IPv4Address || IPv6Address || LinkLocalIPs.length > 0;
	return {
		...EMPTY_ENDPOINT,
		...(hasAddresses
			? {
					IPAMConfig: {
						...(IPv4Address ? { IPv4Address } : {}),
						...(IPv6Address ? { IPv6Address } : {}),
						...(LinkLocalIPs.length > 0 ? { LinkLocalIPs } : {})
					}
				}
			: {}),
		...(Links.length > 0 ? { Links } : {}),
		...(Aliases.length > 0 ? { Aliases } : {}),
		MacAddress: MacAddress ?? '',
		DriverOpts: attachment.DriverOpts ?? null,
		GwPriority: attachment.GwPriority ?? 0
	};
}

/** @throws ValueError */
export function checkMac(text: string): void {
	if (!/^([\da-f]{2}[:-]){5}[\da-f]{2}$/i.test(text.trim())) throw new ValueError(`${text} is not a valid mac address`);
}
