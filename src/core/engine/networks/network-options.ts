import type { Net } from '../../sim/net/net.ts';
import { DEFAULT_MTU } from '../../sim/net/packet.ts';
import type { EngineNetwork } from './networks.ts';

type Settings = Pick<EngineNetwork, 'driver' | 'options' | 'ipv6'>;

const MTU = 'com.docker.network.driver.mtu';
const BRIDGE = 'com.docker.network.bridge';
const FALSE = /^(0|f|false)$/i;
/** Bytes that VXLAN adds to a packet, and IPsec on top of it. */
export const OVERHEAD = { vxlan: 50, encrypted: 26 } as const;

export const NO_UDP =
	'Swarmlab only publishes TCP. Ports for UDP and SCTP are listed, but nothing travels through them.';

/** Of a container's interface on a network. Source: libnetwork drivers/overlay, maxMTU; a real Docker 20.10.24. */
export function mtuOf({ driver, options }: Settings): number {
	const given = Number(options[MTU]) || DEFAULT_MTU;
	if (driver !== 'overlay') return given;
	if (!('encrypted' in options)) return given - OVERHEAD.vxlan;
	const left = given - OVERHEAD.vxlan - OVERHEAD.encrypted;
	return left - (left % 4);
}

/** Whether containers on a bridge are kept from reaching each other. */
export function separatesContainers({ options }: Settings): boolean {
	return FALSE.test(options[`${BRIDGE}.enable_icc`] ?? '');
}

/** Options of bridges that change where packets go, by the values that don't. */
const LEFT_OUT: readonly (readonly [name: string, usual: RegExp])[] = [
	[`${BRIDGE}.enable_ip_masquerade`, /^(1|t|true)$/i],
	[`${BRIDGE}.host_binding_ipv4`, /^0\.0\.0\.0$/],
	[`${BRIDGE}.gateway_mode_ipv4`, /^nat$/],
	[`${BRIDGE}.inhibit_ipv4`, FALSE],
	['com.docker.network.container_iface_prefix', /^eth$/],
	['com.docker.network.host_ipv4', /^$/]
];

/** Says which of a network's settings have no effect here. */
export function noteLeftOut({ driver, options, ipv6 }: Settings, { sim: { notes }, isHosted }: Net): void {
	if (ipv6) notes.ignored('IPv6 on networks');
	if (driver !== 'overlay') {
		for (const [name, usual] of LEFT_OUT)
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

/** Warns if the engines on an encrypted overlay can't really talk to each other. Source: Docker's release notes for 29.2.1. */
export function noteMixedEncryption({ options, gateway }: EngineNetwork, net: Net): void {
	if (!('encrypted' in options)) return;
	const versions = new Set(net.all().flatMap((host) => (host.isEncrypted?.(gateway) ? host.engineVersion : [])));
	if (versions.size > 1 && versions.has('28.2.2'))
		net.sim.notes.show(
			"Swarmlab lets this encrypted network work, but real nodes with Docker 28.2.2 can't exchange encrypted traffic with most other versions, including 29.5.2. Give all nodes the same version."
		);
}
