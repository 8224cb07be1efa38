import type { Hop, HopFailure } from '../../../core/trace-events.ts';
import type { InterfaceAccess, FirewallGate } from '../../../core/view/ingress/access.ts';
import type { IngressRequest, PublishedPort } from '../../../core/view/ingress/ingress.ts';
import type { Burst } from '../../../core/view/ingress/standing-requests.ts';
import { count } from './phrases.ts';
import { replicas } from './replicas.ts';

/** Formats a hop's destination, such as 'web.1 on wrk2'. */
const receiver = ({ to, port, service, name }: Hop): string =>
	!to ? service || name : to.kind === 'machine' ? `${to.name}:${port}` : `${to.name} on ${to.machine}`;

const REASONS: Record<HopFailure, string> = {
	closed: 'port closed',
	'no task': 'no running task',
	unreachable: 'unreachable',
	'not listening': 'nobody listening',
	overlap: 'address unreachable',
	certificate: 'certificate refused',
	'too large': 'packet too large',
	ended: 'had stopped',
	'no common network': 'no common network',
	'unknown name': 'unknown name',
	'no route': 'no route',
	'no proxy route': 'no route for this address',
	'no server': 'no working server',
	'refused login': 'login refused',
	status: 'error page',
	content: 'wrong page',
	'no answer': 'no answer'
};

const access = {
	firewall: 'Firewall',
	networks: { public: 'Public network', private: 'Private network', local: 'Local network' },
	open: (ports: readonly string[], isUfwOnly: boolean): string =>
		`${isUfwOnly ? 'ufw allows' : 'open'}: ${ports.join(' ') || 'none'}`,
	closed: (ports: readonly string[]): string => `blocked: ${ports.join(' ') || 'none'}`,
	blocks: (ports: readonly string[]): string => `firewall blocks ${ports.join(' ')}`,
	changed: (machines: readonly string[]): string => `The firewall on ${machines.join(', ')} was changed`,
	on: 'firewall on',
	dockerUser: "DOCKER-USER has the firewall's rules for published ports.",
	none: 'no firewall',
	swarmOpen: 'swarm ports open',
	rules: ({ open, closed, isUfwOnly, isOn }: InterfaceAccess): string =>
		open.length + closed.length > 0
			? `${access.open(open, isUfwOnly)}; ${access.closed(closed)}`
			: isOn
				? access.on
				: access.none,
	verdict: (action: FirewallGate['action'], port: number | string): string =>
		action === 'pass' ? `lets ${port} through` : `${action}s ${port}`,
	bypasses: (chain: string): string => `Docker's published ports get past the firewall (${chain}).`,
	gate: ({ chain, action, port, bypasses }: FirewallGate): string =>
		`${chain || 'The firewall'} ${access.verdict(action, port)} from outside${bypasses ? `, bypassing ${bypasses}` : ''}`,
	blockedOn: (machines: readonly string[]): string => `A firewall blocks it from outside on ${machines.join(', ')}.`,
	caption: 'Networks and firewalls',
	head: ['Machine', 'Network', 'Interface', 'Ports']
};

export const ingress = {
	access,
	name: 'Ingress diagram',
	version: replicas.version,
	pressPort: 'Press a port to send a request.',
	noTask: 'no task',
	noService: {
		title: 'No published ports yet',
		text: 'Create a service with --publish to see how requests reach its tasks.'
	},
	noSwarm: {
		title: 'No swarm yet',
		text: 'The routing mesh only works in a swarm. Run docker swarm init to create one.'
	},
	nothingPublished: 'No service has published a port yet.',
	heads: { request: 'Request to', requests: 'Requests to', visitors: 'Visitors to', port: 'Port' },
	addresses: (n: number): string => `${n} addresses`,
	port: (port: number): string => `Port ${port}`,
	leadsTo: ({ service, target, mode }: PublishedPort): string => `→ ${service}:${target}, ${ingress.rules[mode]}`,
	unpublished: 'No service publishes it.',
	others: ['Other tasks', 'Others'],
	otherPorts: 'Other ports',
	pending: (names: readonly string[]): string =>
		names.length === 1 ? `${names[0]} is pending` : `${names.length} tasks are pending`,
	starting: (names: readonly string[]): string =>
		`The port is closed while ${names.length === 1 ? `${names[0]} is` : `${names.length} tasks are`} starting.`,
	overlay: (name: string): string[] => [`overlay network "${name}"`, `network "${name}"`, name],
	key: {
		count: (n: number, isTotal: boolean): string => `×${n}: ${count(n, 'answer')}${isTotal ? ' so far' : ''}`,
		total: 'Tasks count all their answers so far.',
		earlier: 'Grey: earlier requests'
	},
	nextConnection: 'next connection',
	served: (n: number): string => count(n, 'answer'),
	endedAgo: (age: string): string => `That was ${age}.`,
	sentSeveral: (address: string): string => `You sent requests to ${address}`,
	sentTo: (addresses: number): string => `You sent requests to ${addresses} addresses`,
	lost: 'packet lost',
	exposed: 'Open to strangers',
	entries: {
		balancer: "A load balancer skips the nodes that don't accept connections.",
		addresses: "Visitors skip addresses that don't answer."
	},
	burst: {
		total: ({ results: { length }, connections, isTail }: Burst): string =>
			`${isTail ? 'Last ' : ''}${length} requests on ${count(connections, 'connection')}`,
		answers: (one: Burst['answers'][number]): string => `${one.count} answered by ${one.by}`,
		spread: ({ answers, results }: Burst): string =>
			answers.length > 0
				? `${results.filter((one) => one === 'answered').length} answered by ${answers.length} tasks`
				: '',
		failures: (one: Burst['failures'][number]): string =>
			`${one.count} ${['unreachable', 'no answer'].includes(one.failure) ? 'got no answer' : `failed: ${REASONS[one.failure]}`}`,
		ports: ({ reached, missed }: NonNullable<Burst['ports']>): string[] => [
			...(reached.length > 0 ? [`Reached: ${reached.join(' ')}`] : []),
			...(missed.length > 0 ? [`Not reached: ${missed.join(' ')}`] : [])
		],
		brief: (failed: number, all: number): string => `${failed} of ${all} failed`
	},
	container: (image: string): string => `${image} container`,
	rules: { ingress: 'routing mesh', host: 'host mode', container: 'docker run -p', '': '' },
	onPort: (port: number): string => `port ${port}`,
	answers: (n: number): string => `${count(n, 'request')} answered`,
	choose: 'Request or port to show',
	moreMachines: (n: number): string => `${count(n, 'more machine')} not shown`,
	answeredBy: (hop: Hop): string => `Answered by ${receiver(hop)}`,
	sentBy: (request: IngressRequest): string => `Sent by ${ingress.client(request)} on ${request.from.machine}`,
	failed: (reason: string): string => `Failed: ${reason}`,
	reasons: REASONS,
	under: 'waiting',
	hasChanged: 'The swarm has changed since this request.',
	client({ by, from, program, entry }: IngressRequest): string {
		if (entry === 'balancer') return 'balancer';
		if (by === 'visitor' || by === 'browser') return by;
		return from.kind === 'container' ? from.name : program || 'client';
	},
	/** The client's name with the response's HTTP status, such as 'curl got 200'. */
	reply: (request: IngressRequest): string =>
		`${ingress.client(request)}${request.status > 0 ? ` got ${request.status}` : ''}`,
	total: (requests: number, failures: number): string =>
		`There ${requests === 1 ? 'has' : 'have'} been ${count(requests, 'request')}${failures > 0 ? `, and ${failures} failed` : ''}.`,
	publishes: ({ service, port, mode }: PublishedPort): string =>
		`${service} publishes port ${port} ${mode === 'host' ? 'in host mode' : 'in the routing mesh'}.`,
	notPublished: (port: number): string => `No service publishes port ${port}.`,
	published({ service, port, target, mode }: PublishedPort, open: number, nodes: number): string {
		const all = nodes === 1 ? 'the only node' : nodes === 2 ? 'both nodes' : `all ${nodes} nodes`;
		const where = open < nodes ? `${open} of ${count(nodes, 'node')}` : all;
		return mode === 'host'
			? `Port ${port} is only open on the nodes that are running ${service}, and leads to its port ${target}.`
			: `Port ${port} is published on ${where} and leads to port ${target} of ${service}.`;
	},
	hop(hop: Hop): string {
		const { from, to, rule, order = [] } = hop;
		if (rule === 'container') return '';
		if (rule === 'host') return `In host mode, the port on ${from.name} leads straight to the task there.`;
		if (!rule) return `${from.name} ${hop.status > 0 ? 'passed it to' : 'called'} ${receiver(hop)}.`;
		const turn = order.length > 1 ? ` (${order.indexOf(to!.taskId) + 1} of ${order.length} in its rotation)` : '';
		const way = to!.machine === from.machine ? '' : ` and sent the request to ${to!.machine} over the ingress network`;
		return `The virtual server on ${from.name} picked ${to!.name}${turn}${way}.`;
	},
	answerOf({ path, failure, isWaiting, isVeiled }: IngressRequest): string {
		if (failure) return isVeiled ? ingress.lost : REASONS[failure];
		return isWaiting ? ingress.under : receiver(path.findLast(({ status }) => status > 0) ?? path.at(-1)!);
	},
	rule({ path, hadReplica }: IngressRequest): string {
		const rule = path.findLast((hop) => hop.rule)?.rule;
		if (rule === 'ingress') return `published in the routing mesh${hadReplica ? '' : ', no task here'}`;
		return rule === 'host' ? 'published on this node' : rule ? 'port of a container' : '';
	},
	table: {
		caption: 'Requests',
		head: ['Request', 'Sent to', 'Answered by', 'Path', 'Port', 'Time'],
		ports: 'Published ports',
		portHead: ['Node', 'Port', 'Tasks', 'Next in turn'],
		answers: 'Requests per task',
		answerHead: ['Task', 'Node', 'Answered'],
		portState: {
			open: 'published',
			host: 'open, on this node only',
			'host-elsewhere': 'open on other nodes only',
			none: 'closed',
			unknown: 'not tried yet',
			unpublished: 'not published'
		}
	}
};
