import type { Net } from '../../sim/net/net.ts';
import { DEFAULT_MTU } from '../../sim/net/packet.ts';
import type { EngineNetwork } from './networks.ts';

type Settings = Pick<EngineNetwork, 'driver' | 'options' | 'ipv6'>;

const MTU = 'com.docker.network.driver.mtu';
const BRIDGE = 'com.docker.network.bridge';
const FALSE = /^(0|f|false)$/i;
/** Per-packet overhead in bytes of VXLAN, and the additional overhead of IPsec. */
export const OVERHEAD = { vxlan: 50, encrypted: 26 } as const;

export const NO_UDP =
	'Swarmlab only publishes TCP. Ports for UDP and SCTP are listed, but nothing travels through them.';

/**
 * Returns the MTU of a container's interface on a network. Source: libnetwork drivers/overlay, maxMTU; Docker 20.10.24.
 */
export function mtuOf({ driver, options }: Settings): number {
	const given = Number(options[MTU]) || DEFAULT_MTU;
	if (driver !== 'overlay') return given;
	if (!('encrypted' in options)) return given - OVERHEAD.vxlan;
	const left = given - OVERHEAD.vxlan - OVERHEAD.encrypted;
	return left - (left % 4);
}

/** True if inter-container communication is disabled on a bridge. */
export function isIccDisabled({ options }: Settings): boolean {
	return FALSE.test(options[`${BRIDGE}.enable_icc`] ?? '');
}

/** Bridge options that we don't simulate, each with a pattern that matches its default value. */
const IGNORED_OPTIONS: readonly (readonly [name: string, usual: RegExp])[] = [
	[`${BRIDGE}.enable_ip_masquerade`, /^(1|t|true)$/i],
	[`${BRIDGE}.host_binding_ipv4`, /^0\.0\.0\.0$/],
	[`${BRIDGE}.gateway_mode_ipv4`, /^nat$/],
	[`${BRIDGE}.inhibit_ipv4`, FALSE],
	['com.docker.network.container_iface_prefix', /^eth$/],
	['com.docker.network.host_ipv4', /^$/]
];

/** Warns the learner about network settings that we don't simulate. */
export function noteIgnoredNetworkOptions(
	{ driver, options, ipv6 }: Settings,
	{ sim: { notes }, isHosted }: Net
): void {
	if (ipv6) notes.ignored('IPv6 on networks');
	if (driver !== 'overlay') {
		for (const [name, usual] of IGNORED_OPTIONS)
			if (name in options && !usual.test(options[name]!)) notes.ignored(`the network option ${name}`);
		return;
	}
	const mtu = options[MTU];
	if (mtu === undefined) return;
	if (!/^\d+$/.test(mtu))
		notes.show(`Swarmlab ignores the MTU ${mtu}. On a real swarm, no container could join this network.`);
	else if (Number(mtu) > DEFAULT_MTU && !isHosted)
		notes.show(
			`Swarmlab doesn't simulate the size of packets. Between real machines with an MTU of ${DEFAULT_MTU}, large packets would get lost on this network.`
		);
}

/**
 * Warns if an encrypted overlay spans Docker versions that are incompatible in a real swarm. Source: Docker's release
 * notes for 29.2.1.
 */
export function noteMixedEncryption({ options, gateway }: EngineNetwork, net: Net): void {
	if (!('encrypted' in options)) return;
	const versions = new Set(net.all().flatMap((host) => (host.isEncrypted?.(gateway) ? host.engineVersion : [])));
	if (versions.size > 1 && versions.has('28.2.2'))
		net.sim.notes.show(
			"Swarmlab lets this encrypted network work, but real nodes with Docker 28.2.2 can't exchange encrypted traffic with most other versions, including 29.5.2. Give all nodes the same version."
		);
}
