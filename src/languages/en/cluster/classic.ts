import { isUnnoticed, passedAll, rankedIn, roleOf, type ClassicTexts } from '../../../core/view/text/classic.ts';
import { count, list } from './phrases.ts';

export const classic: ClassicTexts = {
	name: { classic: 'Swarm diagram', schedule: 'Scheduling diagram', discovery: 'Discovery' },
	stopped: 'stopped',
	yes: 'yes',
	no: 'no',
	comma: ', ',
	colon: ': ',
	columns: { client: 'Client', swarm: 'Swarm', nodes: 'Docker nodes' },
	noManager: { title: 'No manager', text: 'swarm manage starts one' },
	unnamed: '(unknown)',
	more: (n) => `+${n}`,
	managers: { caption: 'Swarm managers', head: ['Address', 'Machine', 'Role', 'Strategy', 'Discovery'] },
	nodes: {
		caption: 'Docker nodes',
		head: ['Node', 'Address', 'State in Swarm', 'Docker running', 'Registered', 'Containers']
	},
	requests: { caption: 'Requests', head: ['Number', 'Request', 'From', 'Manager', 'Nodes', 'Status'] },
	underWay: 'in progress',
	sentence(managers, nodes, known, flights) {
		if (managers === 0)
			return `No Swarm manager is running, so the ${nodes === 1 ? 'only Docker node is' : `${nodes} Docker nodes are`} on ${nodes === 1 ? 'its' : 'their'} own.`;
		const who = managers === 1 ? 'A Swarm manager is running' : `${managers} Swarm managers are running`;
		const what =
			known === nodes && nodes > 1
				? `all ${nodes} Docker nodes`
				: known === 0
					? 'no Docker nodes yet'
					: `${known} of the ${count(nodes, 'Docker node')}`;
		const now = flights === 0 ? '' : ` ${count(flights, 'request is', 'requests are')} in progress.`;
		return `${who} and ${managers === 1 ? 'knows' : 'know'} about ${what}.${now}`;
	},
	managerLabel: (m) => `Swarm manager ${m.address} on ${m.machine}, ${m.isRunning ? roleOf(m) : 'stopped'}`,
	role: (m) => (m.isRunning ? roleOf(m) : 'stopped'),
	nodeLabel: (n) =>
		`${n.name || '(unknown)'}, ${n.address}, ${n.state === 'unknown' ? 'unknown to Swarm' : n.state}, ${count(n.containers.length, 'container')}`,
	nodeState: (n) => (n.state === 'unknown' ? 'unknown to Swarm' : isUnnoticed(n) ? 'down, not noticed yet' : n.state),
	request(line) {
		const to = line.nodes.length > 0 ? ` → ${line.nodes.join(', ')}` : '';
		return `${line.from} → Swarm${to}, ${line.status === 0 ? 'in progress' : `status ${line.status}`}`;
	},
	schedule: {
		request: 'Request',
		asksNothing: 'no special requirements',
		node: 'Node',
		rank: 'Rank',
		passed: 'passed',
		stopped: 'ruled out',
		containers: 'Containers before',
		noRoom: 'out of resources',
		reserved: (amount) => `${amount} reserved`,
		last: 'Decisions',
		none: 'no node',
		softGivenUp: 'No node met every requirement, so Swarm ignored the optional ones, marked with ~.',
		moves: "It's being moved because its old node was lost.",
		empty: {
			title: 'No containers to place yet',
			command: 'docker run',
			text: 'starts a container, and Swarm picks a node for it.'
		},
		ready: (strategy, filters) =>
			`Swarm will filter the nodes by ${list(filters)}, and then pick one with the ${strategy} strategy.`,
		caption(d) {
			const what = d.container || d.image;
			if (d.chosen === '') return `Swarm found no node for ${what} and reported “${d.error}”.`;
			const left = passedAll(d);
			if (left === 1)
				return `Swarm picked ${d.chosen} for ${what} because it was the only node that passed the filters.`;
			const who = left === d.rows.length ? (left === 2 ? 'Both' : `All ${left}`) : `${left} of the ${d.rows.length}`;
			const { ranked, best } = rankedIn(d);
			const but = ranked < left ? `, but only ${ranked} had enough resources` : '';
			if (best > 1)
				return `${who} nodes passed the filters${but}. ${best === 2 ? 'Two' : best} were equally good, and Swarm picked ${d.chosen} for ${what}.`;
			const how = { spread: 'prefers empty nodes', random: 'leaves it to chance' }[d.strategy] ?? 'prefers full nodes';
			return `${who} nodes passed the filters${but}. The ${d.strategy} strategy ${how}, and picked ${d.chosen} for ${what}.`;
		},
		rowLabel(d, row) {
			const at = d.filters[row.passed];
			const host = `${row.node}, with ${count(row.containers, 'container')}`;
			if (at !== undefined) return `${host}: ruled out by the ${at} filter`;
			const rank = row.rank === 0 ? 'out of resources' : `rank ${row.rank}`;
			return `${host}: passed all filters, ${rank}${row.isChosen ? ', chosen' : ''}`;
		},
		listed: { caption: 'Decisions', head: ['Number', 'Container', 'Node'] }
	},
	discovery: {
		place: {
			token: 'Docker Hub (token)',
			consul: 'Consul',
			etcd: 'etcd',
			zk: 'ZooKeeper',
			file: 'A file',
			nodes: 'A list of addresses'
		},
		title: ({ kind, where }) =>
			classic.discovery.place[kind] + (kind === 'token' || where === '' ? '' : ` on ${where}`),
		columns: [['Docker hosts', 'Hosts'], ['Discovery'], ['Swarm managers', 'Manager']],
		host: { registered: 'registered', agent: 'only an agent', listed: 'listed', missing: 'not listed' },
		hosts: { caption: 'Docker hosts', head: ['Host', 'State'] },
		entry: { caption: 'Keys', head: ['Key', 'Value', 'Expires in'] },
		readers: { caption: 'Read by', head: ['Manager', 'Machine', 'How'] },
		writers: { caption: 'Written by', head: ['Agent on', 'Address', 'To'] },
		left: ({ leftMs }) => (leftMs === undefined ? '' : `${Math.ceil(leftMs / 1000)} s`),
		lock: "the primary's lock",
		shortLock: 'lock',
		how: ({ how, everyMs }) =>
			({
				watch: 'is notified of every change',
				poll: `checks for changes every ${everyMs / 1000} s`,
				once: 'read it once when it started'
			})[how],
		reader: (machine) => `The manager on ${machine} `,
		nobodyReads: 'No manager',
		noEntries: 'No addresses yet.',
		registeredBy: (machine) => `registered by ${machine}`,
		refused: ({ machine, address }) => `swarm join on ${machine} can't add ${address} to this list.`,
		sentence(places, entries, agents, readers, read) {
			const where = places === 1 ? '' : ` in ${places} places`;
			const written = agents === 0 ? '' : `, kept up to date by ${count(agents, 'agent')}`;
			const what = read === places ? 'them' : `those in ${count(read, 'place')}`;
			const now =
				readers === 0
					? 'No manager is reading them yet'
					: `${count(readers, 'manager is', 'managers are')} reading ${what}`;
			return `The discovery service holds ${count(entries, 'entry', 'entries')}${where}${written}. ${now}.`;
		},
		summary: ({ entries, readers, writers }) =>
			`${count(entries.length, 'entry', 'entries')}, ${count(writers.length, 'agent')}, ${count(readers.length, 'manager')}`,
		empty: {
			title: 'No discovery service yet',
			command: 'swarm create',
			text: 'gives you a token for one. You can also use a store such as Consul.'
		}
	}
};
