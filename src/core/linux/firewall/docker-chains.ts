import { bridgeName } from '../../engine/networks/interfaces.ts';
import { isIccDisabled } from '../../engine/networks/network-options.ts';
import type { Networks } from '../../engine/networks/networks.ts';
import type { FirewallMachine } from './lazy.ts';
import { ruleText } from './print-rules.ts';
import type { FilterTable } from './filter-table.ts';

const ACCEPT_ESTABLISHED = '-m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT';

/**
 * Returns a function that syncs Docker's iptables rules with its bridges and published ports. Like Docker, it only
 * rewrites a chain on startup or when the chain's rules change, so a flushed chain stays empty until then.
 */
export function dockerChains(table: FilterTable): () => void {
	const { machine } = table;
	/** Used to detect daemon restarts, since each run creates a new `Networks` object. */
	let known: Networks | undefined;
	let written: Record<string, string[]> = {};
	let writtenFor = '';
	return () => {
		const { networks } = machine.engine;
		if (!networks) return;
		// Docker sets the FORWARD policy to DROP when it first enables IP forwarding.
		if (!known) table.setPolicy('FORWARD', 'DROP');
		// This runs for every forwarded packet.
		const exposed = exposedBy(machine, networks);
		const key = JSON.stringify(exposed);
		if (networks === known && key === writtenFor) return;
		const wanted = desiredChains(machine, exposed);
		for (const [name, lines] of Object.entries(wanted)) {
			if (networks === known && lines.join() === written[name]?.join()) continue;
			if (name !== 'FORWARD' && name !== 'DOCKER-USER') {
				table.setChain(name, lines);
				continue;
			}
			if (!table.chains.has(name)) table.setChain(name);
			const chain = table.chain(name);
			const own = table.read([...lines, ...(written[name] ?? [])]).map(ruleText);
			chain.rules = chain.rules.filter((rule) => !own.includes(ruleText(rule)));
			const at = name === 'FORWARD' ? chain.rules.findLastIndex(({ fault }) => fault) + 1 : chain.rules.length;
			chain.rules.splice(at, 0, ...table.read(lines));
		}
		known = networks;
		written = wanted;
		writtenFor = key;
	};
}

/** Everything that Docker's rules depend on while it runs. */
interface Exposed {
	bridges: [card: string, separates: boolean][];
	/** The ports of the routing mesh, newest first. */
	meshPorts: string[];
	containerPorts: [address: string, card: string, port: number][];
	hasIngress: boolean;
}

function exposedBy({ host }: FirewallMachine, networks: Networks): Exposed {
	const bridges = networks.all().filter(({ driver, internal }) => driver === 'bridge' && !internal);
	const meshPorts: Exposed['meshPorts'] = [];
	const containerPorts: Exposed['containerPorts'] = [];
	for (const [key, { handler }] of host.listeners) {
		const inside = typeof handler === 'object' ? handler.inside?.() : undefined;
		if (inside?.port) containerPorts.push([inside.address, inside.card, inside.port]);
		else if (inside) meshPorts.unshift(key.slice(4));
	}
	return {
		bridges: bridges.map((network) => [bridgeName(network), isIccDisabled(network)]),
		meshPorts,
		containerPorts,
		hasIngress: meshPorts.length > 0 || host.firewall.chains.has('DOCKER-INGRESS')
	};
}

/**
 * Returns Docker's rules for each chain. Sources: a real Docker 20.10.24, and moby's
 * integration/network/bridge/iptablesdoc for Docker 28.
 */
function desiredChains({ era }: FirewallMachine, exposed: Exposed): Record<string, string[]> {
	const { userChain, forwardChain, namesFirewall } = era.capabilities;
	const each = (rules: (card: string, separates: boolean) => string | string[]): string[] =>
		exposed.bridges.flatMap((bridge) => rules(...bridge));
	const mesh = exposed.meshPorts.flatMap((port) => [
		`-p tcp --dport ${port} -j ACCEPT`,
		`-p tcp --sport ${port} ${ACCEPT_ESTABLISHED}`
	]);
	const published = exposed.containerPorts.map(
		([address, card, port]) => `-d ${address} ! -i ${card} -o ${card} -p tcp --dport ${port} -j ACCEPT`
	);
	const ingress = exposed.hasIngress ? ['-j DOCKER-INGRESS'] : [];
	const end = forwardChain ? [] : ['-j RETURN'];
	const leaving = each((card) => `-i ${card} ! -o ${card} -j DOCKER-ISOLATION-STAGE-2`);
	// Docker inserts a new bridge's isolation rules at the top, except that 28 appends them in the first stage.
	const isolation = namesFirewall
		? { 'DOCKER-INTERNAL': [] }
		: {
				'DOCKER-ISOLATION-STAGE-1': [...(forwardChain ? leaving : leaving.reverse()), ...end],
				'DOCKER-ISOLATION-STAGE-2': [...each((card) => `-o ${card} -j DROP`).reverse(), ...end]
			};
	const isolate = `-j ${Object.keys(isolation)[0]}`;
	const common = {
		...(isolation as Record<string, string[]>),
		...(ingress.length > 0 && { 'DOCKER-INGRESS': [...mesh, '-j RETURN'] }),
		...(userChain && { 'DOCKER-USER': end })
	};
	const outward = (card: string): string => `-i ${card} ! -o ${card} -j ACCEPT`;
	const within = (card: string, separates: boolean): string =>
		`-i ${card} -o ${card} -j ${separates ? 'DROP' : 'ACCEPT'}`;
	if (!forwardChain) {
		const ofBridges = each((card, separates) => [
			`-o ${card} ${ACCEPT_ESTABLISHED}`,
			`-o ${card} -j DOCKER`,
			outward(card),
			within(card, separates)
		]);
		return {
			...common,
			DOCKER: published,
			FORWARD: [...(userChain ? ['-j DOCKER-USER'] : []), ...ingress, isolate, ...ofBridges]
		};
	}
	return {
		...common,
		DOCKER: [...published, ...each((card) => `! -i ${card} -o ${card} -j DROP`)],
		'DOCKER-BRIDGE': each((card) => `-o ${card} -j DOCKER`),
		'DOCKER-CT': each((card) => `-o ${card} ${ACCEPT_ESTABLISHED}`),
		'DOCKER-FORWARD': [
			...ingress,
			'-j DOCKER-CT',
			isolate,
			'-j DOCKER-BRIDGE',
			...each((card, separates) => (separates ? [within(card, true), outward(card)] : `-i ${card} -j ACCEPT`))
		],
		FORWARD: ['-j DOCKER-USER', '-j DOCKER-FORWARD']
	};
}
