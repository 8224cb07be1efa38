import type { Flight, HopLetter, RequestRow } from '../../../core/view/ingress.ts';
import { THIN } from '../../../core/view/words/common.ts';
import { article, count } from './phrases.ts';

export const ingress = {
	name: 'Ingress diagram',
	columns: { client: 'Client', port: 'Published port', server: 'Virtual server', task: 'Task' },
	peekClient: 'client',
	columnsShort: { client: 'Client', port: 'Port', server: 'Server', task: 'Task' },
	noTask: 'no task',
	noService: {
		title: 'No published ports yet',
		text: 'Create a service with --publish to see how requests reach its tasks.'
	},
	noSwarm: {
		title: 'No swarm yet',
		text: 'The routing mesh only works in a swarm. Run docker swarm init to create one.'
	},
	noRequests: { title: 'No requests yet', text: 'Use curl to send one to the published port on any node.' },
	last: 'Last requests',
	answeredBy: 'answered by',
	turn: (machine: string): string => `Rotation on ${machine}`,
	here: 'this request',
	next: 'next',
	answers: 'Requests per task',
	/** Of many tasks or nodes only some are shown. */
	moreTasks: (n: number): string => `and ${count(n, 'more task')}`,
	allNodes: (n: number): string => `Show all ${n} nodes`,
	fewerNodes: 'Show fewer nodes',
	failures: (n: number): string => `${n} failed`,
	rate: (n: number): string => `There were ${n} requests in the last second, so only the totals are shown.`,
	request: (n: number): string => `Request ${n}`,
	hop: { a: 'to the port', b: 'to the virtual server', c: 'to the task', d: 'back to the client' },
	failure: { refused: 'refused', timeout: 'timed out', 'no task': 'no running task', unreachable: 'unreachable' },
	under: 'in progress',
	stepBack: 'Previous hop',
	stepForward: 'Next hop',
	/** The sentence that says what surprises. */
	headline(flight: Flight): string {
		const { to, service, node } = flight;
		const target = `${to}:${flight.port}`;
		if (flight.stage === 'failed') {
			if (flight.refusedBy)
				return `Nothing in ${flight.refusedBy.task} was listening on port ${flight.refusedBy.port}.`;
			if (node !== '' && flight.failure !== 'no task')
				return node === to
					? `${to} passed the request to its own ${service} task, but got no answer.`
					: `${to} forwarded the request to ${node}, but got no answer.`;
			switch (flight.failure) {
				case 'refused':
					return flight.isPast ? `Nothing was listening on ${target} then.` : `Nothing is listening on ${target}.`;
				case 'timeout':
					return `${target} didn't respond in time.`;
				case 'no task':
					return `${to} accepted the request, but ${service} has no running task to answer it.`;
				default:
					return `${to} couldn't be reached.`;
			}
		}
		if (flight.stage !== 'answered') {
			if (!flight.overlay) return `A request to ${target} is on its way.`;
			return flight.hadReplica
				? `${to} has its own ${service} task, but forwards this request to ${node}.`
				: `${to} isn't running ${article(service)} ${service} task, so it forwards the request to ${node}.`;
		}
		if (flight.isPast && flight.rule === 'ingress') {
			if (!flight.hadReplica) return `${to} wasn't running ${article(service)} ${service} task, but it still answered.`;
			return flight.overlay
				? `${to} had its own ${service} task, but ${node} answered this request.`
				: `${to} answered this request with its own ${service} task.`;
		}
		if (flight.rule === 'host') return `${to} answers with its own ${service} task.`;
		if (flight.rule === 'ingress' && !flight.hadReplica)
			return `${to} isn't running ${article(service)} ${service} task, but it still answers.`;
		if (flight.overlay) return `${to} has its own ${service} task, but ${node} answers this request.`;
		return `${to} answers this request with its own ${service} task.`;
	},
	/** The same for a reader who does not see the request. */
	lastRequest(flight: Flight): string {
		const { to, service, node, task } = flight;
		if (flight.stage === 'failed') {
			if (flight.refusedBy)
				return `The last request failed because nothing in ${flight.refusedBy.task} was listening on port ${flight.refusedBy.port}.`;
			if (node !== '' && flight.failure !== 'no task')
				return node === to
					? `The last request went to ${to}, but ${task || `its ${service} task`} there didn't answer it.`
					: `The last request went to ${to}, which forwarded it to ${task} on ${node}, but got no answer.`;
			const why = {
				refused: `nothing ${flight.isPast ? 'was' : 'is'} listening on ${to}:${flight.port}`,
				timeout: `${to}:${flight.port} didn't respond in time`,
				'no task': `${service} has no running task`,
				unreachable: `${to} couldn't be reached`,
				'': 'something went wrong'
			}[flight.failure];
			return `The last request failed because ${why}.`;
		}
		if (flight.stage !== 'answered') return `The last request is on its way to ${to}.`;
		if (node === to) return `The last request went to ${to}, and ${task} on the same machine answered it.`;
		return flight.hadReplica
			? `The last request went to ${to}, which has its own ${service} task, but ${task} on ${node} answered it.`
			: `The last request went to ${to}, which has no ${service} task, so ${task} on ${node} answered it.`;
	},
	hopText(flight: Flight, hop: HopLetter): string {
		const { to, port, node, task, ms } = flight;
		switch (hop) {
			case 'a':
				return flight.rule === 'host'
					? `Port ${port} is open on ${to} because a task is running there.`
					: flight.rule === 'container'
						? `Port ${port} on ${to} belongs to a container.`
						: `${to} accepts the request because ${flight.service} has published port ${port} in the routing mesh.`;
			case 'b':
				if (flight.isPast)
					return `The virtual server (IPVS) on ${to} picked ${task}, ${flight.of === 1 ? 'the only task then' : `which was number ${flight.chosen} of ${flight.of} in its rotation`}.`;
				return flight.of === 1
					? `The virtual server (IPVS) on ${to} picks ${task}, the only task.`
					: `The virtual server (IPVS) on ${to} picks ${task}, which is number ${flight.chosen} of ${flight.of} in its rotation.`;
			case 'c':
				if (flight.refusedBy)
					return `The request reached ${task} on ${node}, but no program there was listening on port ${flight.refusedBy.port}.`;
				if (flight.isLost) return `${task} is running on ${node}, but the request didn't get there.`;
				if (flight.isPast) return `${task} was running on ${node} then, so the request went there.`;
				return flight.overlay
					? `${task} is running on ${node}, so the request goes there over the ingress network (VXLAN).`
					: `${task} is running on ${node} itself, so the request doesn't leave the machine.`;
			case 'd':
				return `${task} responds ${ms < 1 ? 'immediately' : `after ${ms}${THIN}ms`}${flight.status > 0 ? ` with status ${flight.status}` : ''}.`;
		}
	},
	sentence(
		service: { name: string; port: number; mode: 'ingress' | 'host' } | undefined,
		nodes: number,
		/** Nodes whose port is open. */
		open: number,
		requests: number,
		flight: Flight | undefined,
		failures: number
	): string {
		if (!service) return 'No service has published a port yet.';
		const where =
			service.mode === 'host'
				? 'on the nodes that run its tasks'
				: open < nodes
					? `on ${open} of the ${nodes} nodes`
					: nodes <= 2
						? `on ${nodes === 1 ? 'the only node' : 'both nodes'}`
						: `on all ${nodes} nodes`;
		const head = `${service.name} is published on port ${service.port} ${where}.`;
		if (!flight) return `${head} ${service.name} hasn't received any requests yet.`;
		const failed =
			failures === 0
				? ''
				: failures === requests
					? requests === 1
						? ', which failed'
						: ', and all of them failed'
					: `, and ${failures} of them failed`;
		return `${head} ${service.name} has received ${count(requests, 'request')} so far${failed}. ${ingress.lastRequest(flight)}`;
	},
	answerOf(row: RequestRow): string {
		if (row.failure !== '') return ingress.failure[row.failure];
		if (row.open) return ingress.under;
		if (row.task === '') return '';
		return row.node === '' ? row.task : `${row.task} on ${row.node}`;
	},
	rule(row: RequestRow): string {
		if (row.rule === 'host') return 'published on this node';
		if (row.rule === 'container') return 'port of a container';
		if (row.rule !== 'ingress') return '';
		const turn = row.chosen > 0 && row.of > 1 ? `, task ${row.chosen} of ${row.of} in the rotation` : '';
		return `${row.hadReplica ? 'published in the routing mesh' : 'published in the routing mesh, no task here'}${turn}`;
	},
	hops: (row: RequestRow): string =>
		[
			row.client,
			`${row.to}:${row.port}`,
			...(row.chosen > 0 ? ['IPVS'] : []),
			...(row.node === '' ? [] : [row.overlay ? `VXLAN, ${row.node}` : row.node])
		].join(' → '),
	table: {
		caption: 'Requests',
		head: ['Number', 'Sent to', 'Answered by', 'Path', 'Port', 'Time'],
		ports: 'Published port',
		portHead: ['Node', 'Port', 'Tasks'],
		portState: {
			open: 'open',
			host: 'open, on this node only',
			'host-elsewhere': 'open on other nodes only',
			none: 'closed'
		}
	}
};
