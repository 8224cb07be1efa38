import { letterOf, MAX_NODES, type NetworksTexts } from '../../../core/view/text/networks.ts';
import { count, list } from './phrases.ts';

const listSome = (names: readonly string[]): string =>
	names.length > MAX_NODES ? count(names.length, 'machine') : list(names);

export const networks: NetworksTexts = {
	name: 'Networks diagram',
	comma: ', ',
	noSwarm: { title: 'No swarm yet', text: 'creates one, and its first overlay network.' },
	more: 'creates a network for your own services.',
	forPorts: 'for published ports',
	encrypted: 'encrypted',
	attachable: 'attachable',
	internal: 'internal',
	empty: 'No services are using this network.',
	unchecked: "You haven't checked yet if the workers have it.",
	missingOn: (network, nodes) => `${network} doesn't exist on ${listSome(nodes)}.`,
	separate: 'a separate network on each machine',
	vip: 'virtual IP',
	noVip: 'no virtual IP',
	dns: 'DNS names',
	noDns: 'no DNS names on this network',
	unknown: "can't be resolved while no tasks are running",
	container: 'container',
	notRunning: 'not running',
	connected: (n) => (n === 0 ? 'not in use' : count(n, 'container')),
	moreTasks: (n) => `and ${n} more`,
	moreNodes: (n) => `and ${count(n, 'more node')}`,
	split: (sides) =>
		`The network is split. ${sides.map((names, i) => `Side ${letterOf(i)}: ${listSome(names)}. `).join('')}Containers on different sides can't reach each other, even if they're on the same overlay network.`,
	side: (letter) => `side ${letter}`,
	lookup({ name, addresses, service, containers }) {
		const found = `You looked up ${name}, and got ${list(addresses)}`;
		if (service) return `${found}, the virtual IP of ${service}.`;
		return `${found}, the ${addresses.length === 1 ? 'address' : 'addresses'} of ${list(containers.map((one) => one.name))}.`;
	},
	found: 'Lookup',
	total(networks, seenBy) {
		const has = `the swarm has ${count(networks, 'overlay network')}.`;
		return seenBy === '' ? `T${has.slice(1)}` : `As far as ${seenBy} knows, ${has}`;
	},
	network({ name }, containers, nodes) {
		if (containers === 0) return `No containers are connected to ${name}.`;
		const where = nodes.length > MAX_NODES ? count(nodes.length, 'node') : list(nodes);
		return `${count(containers, 'container')} on ${where} ${containers === 1 ? 'is' : 'are'} connected to ${name}.`;
	},
	service: ({ name, vip, names }, isIngress) =>
		`${name}, ${vip === '' ? 'no virtual IP' : `virtual IP ${vip}`}, ${isIngress ? 'no DNS names' : `DNS names ${list(names)}`}`,
	label: ({ name, node }, connections, state) =>
		`${name} on ${node}, ${list(connections.map(({ network, address }) => `${address} on ${network}`))}, ${state}`,
	networks: { caption: 'Overlay networks', head: ['Network', 'Subnet', 'Options', 'Services'] },
	services: { caption: 'Services', head: ['Service', 'Network', 'Virtual IP', 'DNS names'] },
	addresses: { caption: 'Tasks and containers', head: ['Name', 'Network', 'Address', 'Node', 'State', 'Interface'] },
	bridges: { caption: 'Networks within each machine', head: ['Name', 'Network', 'Address', 'Node', 'Interface'] }
};
