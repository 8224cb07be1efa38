import type { Hop, JourneyReport, PortAccess } from '../../trace-events.ts';
import type { ClusterView } from '../cluster.ts';
import { accessTo } from './firewall.ts';
import type { MachineMark } from '../machine-mark.ts';

/** A machine's network interface, with the ports that its firewall allows and blocks. */
export interface InterfaceAccess {
	/** The network that the interface is on. 'local' is used if no machine has a public address. */
	network: 'public' | 'private' | 'local';
	name: string;
	address: string;
	/**
	 * Allowed ports, such as '22', '7946/udp' or 'ESP'. Both `open` and `closed` are empty if the firewall blocks
	 * nothing.
	 */
	open: string[];
	closed: string[];
	/** True if `open` only lists what ufw allows, without the ports that bypass it. */
	isUfwOnly: boolean;
	/** True if the machine has a firewall, even if it blocks none of these ports, or the learner is to find out which. */
	isOn: boolean;
}

export interface MachineAccess {
	/** True for a computer outside the cluster. The diagram doesn't show its interfaces. */
	isOutside: boolean;
	/** Node labels, such as 'zone=a'. Only set for servers with a public address. */
	labels: string[];
	cards: InterfaceAccess[];
}

/** What a firewall does with outside requests to one port. */
export interface FirewallGate {
	/** 'ufw' or the iptables chain that blocks the port. For an unblocked port, 'Docker' if it's published, or else ''. */
	chain: string;
	action: 'pass' | 'drop' | 'reject';
	port: number;
	/** The firewall that would have blocked the request if Docker hadn't forwarded it first, such as 'ufw'. */
	bypasses: string | undefined;
}

/**
 * Returns true if the diagram should hide that published ports bypass ufw, so that learners can discover it themselves.
 * It's revealed once they've tried such a port from outside, or blocked one.
 */
export function hidesBypass(view: ClusterView): boolean {
	if (view.step.number === 0) return false;
	const ports = [...view.machines.values()].flatMap(
		({ name, publicAddress }) => (publicAddress && view.faults.access?.[name]) || []
	);
	if (ports.some(({ published, outside }) => published && outside)) return false;
	const bypassing = ports.filter(({ published }) => published?.bypasses === 'ufw').map(({ port }) => port);
	const isTried = [...view.journeys.ways.values(), ...view.journeys.recent].some(
		({ from, hops }) =>
			(from.kind === 'outside' || view.machines.get(from.machine)?.isOutside) && bypassing.includes(hops[0]!.port)
	);
	return bypassing.length > 0 && !isTried;
}

/**
 * Returns each machine's interfaces and firewall state. If no machine has a public address, only includes machines that
 * block a port.
 */
export function accessOf(
	rows: readonly MachineMark[],
	view: ClusterView,
	{ isBypassHidden, hidesDiagnosis }: { isBypassHidden: boolean; hidesDiagnosis: boolean }
): Record<string, MachineAccess> {
	const found: Record<string, MachineAccess> = {};
	if (view.seenBy !== '') return found;
	const store = view.bestStore();
	const isRented = [...view.machines.values()].some(({ publicAddress }) => publicAddress);
	const needsEsp = [...(store?.networks.values() ?? [])].some(({ encrypted }) => encrypted);
	for (const { machine, nodeId } of rows) {
		const { address = '', publicAddress, isOutside = false } = view.machines.get(machine) ?? {};
		const ports = (view.faults.access?.[machine] ?? []).filter(({ protocol }) => needsEsp || protocol !== 'esp');
		const isFiltering = ports.some(({ outside, neighbours }) => outside ?? neighbours);
		const isOn = isFiltering || view.faults.firewalls?.[machine]?.isOn === true;
		if (!isRented && !isOn) continue;
		const card = (network: InterfaceAccess['network'], name: string, own: string): InterfaceAccess => {
			const side = network === 'public' ? 'outside' : 'neighbours';
			const isUfwOnly =
				isBypassHidden && network === 'public' && ports.some(({ published }) => published?.bypasses === 'ufw');
			const here = ports
				.filter(({ published }) => isFiltering && (published?.boundTo ?? own) === own)
				.filter((one) => !isBypassHidden || !one.published?.bypasses || one[side]);
			const [open, closed] = [
				portNames(here, (one) => !one[side]),
				portNames(here, (one) => Boolean(one[side]), network === 'local')
			];
			const isVeiled = hidesDiagnosis && network !== 'public';
			return {
				network,
				name,
				address: own,
				...(isVeiled ? { open: [], closed: [] } : { open, closed }),
				isUfwOnly,
				isOn
			};
		};
		const cards = publicAddress
			? [card('public', 'eth0', publicAddress), card('private', 'eth1', address)]
			: [card(isRented ? 'private' : 'local', 'eth0', address)];
		const labels = Object.entries((publicAddress && store?.nodes.get(nodeId)?.labels?.value) || {});
		found[machine] = { isOutside, labels: labels.map((pair) => pair.join('=')), cards: isOutside ? [] : cards };
	}
	return found;
}

/**
 * Returns labels for the matching ports. A label only includes the protocol if TCP and UDP are treated differently.
 * @param namesUdp true to also include it for a port that only uses UDP
 */
function portNames(ports: readonly PortAccess[], isWanted: (port: PortAccess) => boolean, namesUdp = false): string[] {
	const sorted = [...ports].sort((a, b) => (a.port || Infinity) - (b.port || Infinity));
	return [...Map.groupBy(sorted, ({ port }) => String(port || 'ESP'))].flatMap(([name, same]) =>
		same.every(isWanted) && !(namesUdp && same.every(({ protocol }) => protocol === 'udp'))
			? name
			: same.filter(isWanted).map(({ protocol }) => `${name}/${protocol}`)
	);
}

const hasFirewall = (machine: string, { faults }: ClusterView): boolean =>
	faults.firewalls?.[machine]?.isOn === true ||
	faults.access![machine]!.some(({ outside, neighbours, published }) => outside ?? neighbours ?? published?.bypasses);

/** Returns each firewall's verdict for a port, by machine. Empty if none affects outside requests. */
export function gatesOf(port: number, machines: readonly string[], view: ClusterView): Map<string, FirewallGate> {
	const hasSay = (machine: string): boolean => {
		const access = accessTo(view, machine, port);
		if (!access || access.outside || access.published?.bypasses) return access !== undefined;
		const isPublic = view.machine(machine).publicAddress !== undefined;
		return isPublic && view.faults.access![machine]!.some(({ outside }) => outside);
	};
	const gates = new Map<string, FirewallGate>();
	if (!machines.some(hasSay)) return gates;
	for (const machine of machines) {
		const access = accessTo(view, machine, port);
		if (!access || !hasFirewall(machine, view)) continue;
		const { outside, published } = access;
		gates.set(machine, {
			chain: outside?.by ?? (published ? 'Docker' : ''),
			action: !outside ? 'pass' : outside.rejects ? 'reject' : 'drop',
			port,
			bypasses: outside ? undefined : published?.bypasses
		});
	}
	return gates;
}

/** Returns true if a firewall dropped or rejected this hop. */
export const isBlocked = ({ firewall }: Hop): boolean => firewall !== undefined && firewall.action !== 'pass';

/** Returns true if the firewall that has stopped a request still blocks its port. */
export function isStillBlocked({ hops, failedAt }: JourneyReport, view: ClusterView): boolean {
	const hop = hops[failedAt ?? -1];
	if (!hop || !isBlocked(hop)) return false;
	const { machine, port, protocol } = hop.firewall!;
	const access = view.faults.access?.[machine]?.find((one) => one.port === port && one.protocol === protocol);
	const isStranger = hop.from.kind === 'outside' || view.machines.get(hop.from.machine)?.isOutside;
	return (isStranger ? access?.outside : access?.neighbours) !== undefined;
}

/** Returns true if a hop never got into the receiver's machine. */
export const isLost = (hop: Hop): boolean => isBlocked(hop) || hop.failure === 'unreachable';
