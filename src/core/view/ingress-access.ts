import type { Hop, PortAccess } from '../trace-events.ts';
import type { ClusterView } from './cluster.ts';
import { accessTo } from './firewall.ts';
import { groupBy } from './group-by.ts';
import type { MachineMark } from './machine-mark.ts';

/** One network interface of a machine, and what its firewall lets in there. */
export interface Card {
	/** 'local' is the only network of a machine without a public address. */
	network: 'public' | 'private' | 'local';
	name: string;
	address: string;
	/** Such as '22', '7946/udp' or 'ESP'. Both lists are empty if the firewall stops nothing on any interface. */
	open: string[];
	closed: string[];
	/** True if `open` only lists what ufw allows, without the ports that bypass it. */
	isUfwOnly: boolean;
}

export interface MachineAccess {
	/** True for a computer on the internet, which has no cards in the diagram. */
	isOutside: boolean;
	/** The node labels of a rented server: 'zone=a'. */
	labels: string[];
	cards: Card[];
}

/** The firewall in front of one port, as a request from outside meets it. */
export interface Gate {
	/** 'ufw', or a chain of iptables; '' for a port of the machine itself that nothing blocks. */
	chain: string;
	action: 'pass' | 'drop' | 'reject';
	port: number;
	/** What would stop the request if Docker didn't forward it first: 'ufw'. */
	bypasses: string | undefined;
}

/**
 * Whether the diagram keeps to ufw's own rules. In a lesson, learners find out by themselves that a rented server's published
 * ports bypass ufw. So it's only drawn once they've tried such a port from outside in this step, or have blocked one.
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

/** By machine. Only those that are on the internet, share a private network or block a port have an entry. */
export function accessOf(
	rows: readonly MachineMark[],
	view: ClusterView,
	isBypassHidden: boolean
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
		if (!isRented && !isFiltering) continue;
		const card = (network: Card['network'], name: string, own: string): Card => {
			const side = network === 'public' ? 'outside' : 'neighbours';
			const isUfwOnly =
				isBypassHidden && network === 'public' && ports.some(({ published }) => published?.bypasses === 'ufw');
			const here = ports
				.filter(({ published }) => isFiltering && (published?.boundTo ?? own) === own)
				.filter((one) => !isBypassHidden || !one.published?.bypasses || one[side]);
			const [open, closed] = [portNames(here, (one) => !one[side]), portNames(here, (one) => Boolean(one[side]))];
			return { network, name, address: own, open, closed, isUfwOnly };
		};
		const cards = publicAddress
			? [card('public', 'eth0', publicAddress), card('private', 'eth1', address)]
			: [card(isRented ? 'private' : 'local', 'eth0', address)];
		const labels = Object.entries((publicAddress && store?.nodes.get(nodeId)?.labels?.value) || {});
		found[machine] = { isOutside, labels: labels.map((pair) => pair.join('=')), cards: isOutside ? [] : cards };
	}
	return found;
}

/** A port's protocol is only named if TCP and UDP are treated differently. */
function portNames(ports: readonly PortAccess[], isWanted: (port: PortAccess) => boolean): string[] {
	const sorted = [...ports].sort((a, b) => (a.port || Infinity) - (b.port || Infinity));
	return [...groupBy(sorted, ({ port }) => String(port || 'ESP'))].flatMap(([name, same]) =>
		same.every(isWanted) ? name : same.filter(isWanted).map(({ protocol }) => `${name}/${protocol}`)
	);
}

/** The gates of a port, by machine. There are none unless a firewall has a say in requests from outside. */
export function gatesOf(port: number, machines: readonly string[], view: ClusterView): Map<string, Gate> {
	const hasSay = (machine: string): boolean => {
		const access = accessTo(view, machine, port);
		if (!access || access.outside || access.published?.bypasses) return access !== undefined;
		const isPublic = view.machine(machine).publicAddress !== undefined;
		return isPublic && view.faults.access![machine]!.some(({ outside }) => outside);
	};
	const gates = new Map<string, Gate>();
	if (!machines.some(hasSay)) return gates;
	for (const machine of machines) {
		const access = accessTo(view, machine, port);
		if (!access) continue;
		const { outside, published } = access;
		gates.set(machine, {
			chain: outside?.by ?? (published ? 'DOCKER-USER' : ''),
			action: !outside ? 'pass' : outside.rejects ? 'reject' : 'drop',
			port,
			bypasses: outside ? undefined : published?.bypasses
		});
	}
	return gates;
}

/** Whether a firewall has stopped this hop. */
export const isBlocked = ({ firewall }: Hop): boolean => firewall !== undefined && firewall.action !== 'pass';
