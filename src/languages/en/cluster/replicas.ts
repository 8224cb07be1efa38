import { errorText } from '../../../core/view/text/trace-texts.ts';
import type { MachineMark } from '../../../core/view/machine-mark.ts';
import type { ReplicasViewModel, ServiceBand, TaskMark, UpdateProgress } from '../../../core/view/replicas/replicas.ts';
import type { FullNetwork } from '../../../core/view/diagnosis/settings.ts';
import type { Reservations } from '../../../core/view/replicas/constraints.ts';
import { amountText, freeText, reservedText, resourceText, sideLetter } from '../../../core/view/text/findings.ts';
import type { Rule } from '../../../core/view/replicas/rules.ts';
import { tagOf, withoutNumber, type Difference } from '../../../core/view/versions.ts';
import { isEnded } from '../../../core/view/task-states.ts';
import { groupByState, STATES } from '../../../core/view/text/common.ts';
import { machine } from './machine.ts';
import { batch, count, lasting, list, listSome } from './phrases.ts';
import { chosen, verdict } from './verdicts.ts';

function rule(one: Rule): string {
	switch (one.kind) {
		case 'role':
			return `only on ${one.role}s`;
		case 'hostname':
			return `${one.isEqual ? 'only' : 'not'} on ${one.value}`;
		case 'label':
		case 'field':
			return `${one.isEqual ? 'only' : 'not'} where ${one.key}=${one.value}`;
		case 'spread':
			return `spread evenly by ${one.key}`;
		case 'max':
			return `at most ${one.replicas} per node`;
		case 'host port':
			return `takes its node's port ${one.port}`;
		case 'reserved':
			return `reserves ${amountText(one.amount)} per task`;
	}
}

export const replicas = {
	name: 'Replicas diagram',
	/** The title of the desired state, longest first. */
	wanted: (managers: number): string[] => [managers === 1 ? 'The manager wants' : 'The managers want', 'Wanted'],
	noQuorum: ['No quorum, so nothing can change', 'No quorum'],
	leaderless: ['No leader, so nothing can change', 'No leader'],
	noServices: 'No services',
	noSwarm: 'No swarm yet',
	noManagers: 'No managers left',
	/** Names a side of a partition. */
	side: (index: number): string => `side ${sideLetter(index)}`,
	free: (reservations: Reservations): string => `${freeText(reservations)} free`,
	/** The heading above the bars. */
	reservations: ({ resource }: Reservations): string[] => [
		`Reserved ${resource === 'cpus' ? 'CPU' : 'memory'}`,
		'Reserved'
	],
	/** The caption of a large bar. */
	reserved(one: Reservations): string[] {
		const [used, total] = [reservedText(one), resourceText(one.resource, one.total)];
		const share = `${one.parts.length > 0 ? used : 'none'} of ${total} reserved`;
		return [...(one.resource === 'memory' ? [`Memory: ${share}`] : []), share, `${used} reserved`];
	},
	/** The words in a part of a large bar, and in the part that a waiting task would need. */
	share: (service: string, size: string): string[] => [`${size} for ${service}`, `${service}: ${size}`, size],
	lacking: (size: string): string[] => [`${size} won't fit`, `+ ${size}`, size],
	rule,
	rulesSentence: ({ name, rules }: Pick<ServiceBand, 'name' | 'rules'>): string =>
		`Rules for ${name}: ${rules.map(rule).join(', ')}.`,
	pending: (tasks: number): string => `${tasks} pending`,
	/** Says that the scheduler has found no node, and briefly why, if there are reasons. */
	noNode: (reasons: readonly string[]): string => `no node fits${reasons.length > 0 ? ` (${reasons.join('; ')})` : ''}`,
	dated: (words: string, ms: number): string => `${words}, ${lasting(ms)} ago`,
	availability: { drain: ['Drain: takes no tasks', 'Drain'], pause: ['Pause: takes no new tasks', 'Pause'] },
	countPending: ({ running, wanted }: ServiceBand): string => `${running} of ${wanted}, pending`,
	/** Follows the count of a service that has old copies. */
	oldCopies: (tasks: number): string => `and ${count(tasks, 'old copy', 'old copies')}`,
	twiceSentence: ({ name, node }: TaskMark): string =>
		`${name} is running twice: an old copy is still running on ${node}, which the managers can't reach.`,
	/** Returns a task's version label, or which of a tag's images it has. */
	version: ({ version, difference, imageAge, image }: TaskMark): string =>
		imageAge ? `${imageAge} :${tagOf(image)}` : replicas.versionName(version, difference),
	versionName: (label: string, difference?: Difference): string => difference ?? withoutNumber(label),
	verdict,
	chosen,
	refusedFor: (task: string, reason: string): string => `not for ${task}: ${reason}`,
	refusedBriefly: (task: string, reason: string): string => `${task}: ${reason}`,
	/** Labels the task for which the scheduler has just chosen a node. */
	goesTo: (node: string): string => `goes to ${node}`,
	/** Labels the tasks on a machine that something has just happened to. */
	tagged: (tasks: readonly string[], tag: string): string => `${listSome(tasks)}: ${tag.toLowerCase()}`,
	turnover: { created: 'just created', started: 'just started', replaced: 'being replaced' },
	/** The countdowns of a silent node and of an update's delay, longest first. */
	downIn: (ms: number): string[] => [
		`no heartbeat: the leader marks it Down in ${lasting(ms)}`,
		`no heartbeat: Down in ${lasting(ms)}`,
		`Down in ${lasting(ms)}`
	],
	nextIn: (ms: number): string[] => [`next batch in ${lasting(ms)}`, `next in ${lasting(ms)}`, lasting(ms)],
	/** Describes a swarm whose last manager has left. */
	abandoned(nodes: ReplicasViewModel['abandoned']): string {
		const where = nodes.map(({ machine, running }) =>
			running > 0 ? `${machine} is still running ${count(running, 'container')}.` : `${machine} is still a member.`
		);
		return ['The last manager has left the swarm.', ...where].join(' ');
	},
	old: "There's no leader, so this is the last state that the managers stored.",
	run({ mode, running, wanted, slots }: ServiceBand): string {
		if (mode !== 'replicated-job') return `${running} of ${wanted} running`;
		return `${running} running, ${slots.filter(({ state }) => state === 'complete').length} of ${wanted} finished`;
	},
	/** Returns how many of a service's replicas are running, or of a job's have finished, longest first. */
	counts({ mode, running, wanted, slots }: ServiceBand): string[] {
		const counts = [`${running} of ${wanted}`, `${running}/${wanted}`];
		if (mode !== 'replicated-job') return mode === 'global' ? [`global, ${counts[0]}`, ...counts] : counts;
		const finished = slots.filter(({ state }) => state === 'complete').length;
		return [`${finished} of ${wanted} done`, `${finished}/${wanted} done`];
	},
	/** Label before a stack's name. */
	stack: 'Stack',
	noStack: 'Not in a stack',
	/** Follows a service's count while that may include tasks that have stopped unnoticed. */
	asListed: 'at the last report',
	listed: ({ listed, wanted }: ServiceBand): string => `The managers still list ${listed} of ${wanted} as running.`,
	counted: ({ counted, wanted }: ServiceBand): string =>
		`docker service ls says ${counted}/${wanted}: it counts tasks on nodes that are down.`,
	countedBriefly: ({ counted, wanted }: ServiceBand): string => `service ls still says ${counted}/${wanted}`,
	/** The settings that aren't visible in a service's tasks. */
	policies: ({ rules, pace, logDriver }: ServiceBand): string[] => [
		...rules.map(rule),
		...(pace
			? [`updates ${batch(pace.parallelism)}${pace.delayMs > 0 ? `, ${lasting(pace.delayMs)} apart` : ''}`]
			: []),
		...(logDriver ? [`log driver ${logDriver}`] : [])
	],
	ports: (band: ServiceBand): string =>
		band.ports
			.map(
				(port) =>
					`${port.mode === 'host' ? 'host' : '*'}:${port.published} → ${port.target}${port.protocol === 'tcp' ? '' : `/${port.protocol}`}`
			)
			.join(', '),
	/** Returns the update status shown next to a service's name. */
	updating(update: UpdateProgress): string {
		const [name, to] = {
			updating: ['updating', 'to'],
			paused: ['update paused', 'on the way to'],
			rollback_started: ['rolling back', 'to'],
			rollback_paused: ['rollback paused', 'on the way to']
		}[update.state] ?? [update.state, ''];
		const parts = [update.image === '' ? name : `${name} ${to} ${update.image}`];
		if (update.config && !update.state.endsWith('paused')) {
			const { parallelism, delayMs, order } = update.config;
			parts.push(batch(parallelism));
			if (delayMs > 0) parts.push(`${lasting(delayMs)} apart`);
			parts.push(order === 'stop-first' ? 'old task stops first' : 'new task starts first');
		}
		return parts.join(', ');
	},
	/** Returns the state of an update without its settings, with and without the version that it leads to. */
	updateStates: (update: UpdateProgress, version: string): string[] =>
		[version, ''].map((image) => replicas.updating({ ...update, image, config: undefined })),
	/** Tells a node to stop tasks that it no longer shows. */
	stop: (tasks: readonly string[]): string => `Told to stop ${listSome(tasks)}`,
	progress: (update: UpdateProgress, wanted: number): string =>
		`${update.updated} of ${wanted} updated${update.underWay > 0 ? `, ${update.underWay} in progress` : ''}`,
	earlier: (n: number): string => count(n, 'older task'),
	waiting: 'Waiting for a node',
	full: ({ name, subnet, services, tasks, nodes }: FullNetwork): string =>
		`${name} (subnet ${subnet}) is full: ${count(services, 'service')}, ${count(tasks, 'task')} and ${count(nodes, 'node')} have an address each`,
	heartbeats: {
		title: (seconds: number): string => `Heartbeats in the last ${seconds} s (× is a missed one)`,
		lane: (machine: string, seconds: number, missed: number): string =>
			`${machine}'s last heartbeat arrived ${seconds} s ago${missed > 0 ? `, and it has missed ${missed}` : ''}.`
	},
	/** Task states for tables, as `docker service ps` prints them. */
	state: { ...STATES, lost: 'Unknown', missing: 'Missing' },
	/** Health states, as `docker ps` prints them. */
	health: { starting: 'health: starting', healthy: 'healthy', unhealthy: 'unhealthy' },
	/** Returns alternative status labels for a task, longest first. The diagram uses the first that fits. */
	states(task: TaskMark, now: number): string[] {
		if (task.isPlain) return [task.isPaused ? 'paused' : 'container'];
		const line = replicas.line(task, now);
		const code = /non-zero exit \((-?\d+)\)/.exec(task.err)?.[1];
		if (task.copy === 'old') return ['old copy, still running', 'old copy'];
		if (task.copy === 'new') return ['new copy'];
		if (task.health === 'unhealthy') return [isEnded(task.state) ? 'stopped, unhealthy' : 'unhealthy', 'unhealthy'];
		if (task.stopping && task.state !== 'lost') return ['stopping'];
		if (task.health === 'starting') return ['not healthy yet', 'starting'];
		if (task.health === 'healthy') return ['healthy'];
		switch (task.state) {
			case 'running':
				return ['running'];
			case 'pending':
				return ['pending'];
			case 'lost':
				return [{ runs: 'still running', unnoticed: 'stopped', down: 'lost' }[task.lost || 'down']];
			case 'ready':
				return [...(task.startsAt > now ? [line] : []), task.waits ? 'waiting' : 'ready'];
			case 'failed':
			case 'rejected':
				return code === undefined
					? [...(task.err ? [line, line.replace(/: .*/, '')] : []), task.state]
					: [`exit ${code}`];
			case 'complete':
				return ['finished'];
			case 'shutdown':
			case 'remove':
				return ['stopped'];
			default:
				return [task.state];
		}
	},
	/** Describes a task's state, with its age or the reason for a failure. */
	line(task: TaskMark, now: number): string {
		if (task.isPlain) return task.isPaused ? 'paused container' : 'plain container';
		const age = now - task.since;
		const ago = age < 1000 ? 'just now' : `${lasting(age)} ago`;
		const code = /non-zero exit \((-?\d+)\)/.exec(task.err)?.[1];
		switch (task.state) {
			case 'missing':
				return 'missing';
			case 'lost':
				if (task.copy === 'old') return 'old copy, still running';
				return { runs: 'still running', unnoticed: 'not running', down: 'node down' }[task.lost || 'down'];
			case 'pending':
				return task.err ? `pending: ${task.err}` : 'pending';
			case 'running':
				if (task.stopping) return 'stopping';
				return `started ${ago}`;
			case 'ready':
				if (task.startsAt > now) return `starts in ${lasting(task.startsAt - now + 999)}`;
				return task.waits ? 'ready, waiting' : 'ready';
			case 'failed':
				if (code !== undefined) return `exit ${code}, ${ago}`;
				return task.err ? errorText(task.err) : `failed ${ago}`;
			case 'rejected':
				return errorText(task.err) || 'rejected';
			case 'complete':
				return `finished ${ago}`;
			case 'shutdown':
			case 'remove':
				return `stopped ${ago}`;
			case 'orphaned':
				return `orphaned ${ago}`;
			default:
				return task.stopping ? 'stopping' : task.state;
		}
	},
	label(task: TaskMark, now: number): string {
		const health = task.health && `, ${replicas.health[task.health]}`;
		const where = task.node === '' ? '' : ` on ${task.node}`;
		const version = replicas.version(task);
		return `${task.name}${version && ` ${version}`}${where}, ${replicas.line(task, now)}${health}`;
	},
	/** Describes a task's name, node and state, without its age. */
	brief(task: TaskMark): string {
		const where = task.node === '' ? '' : ` on ${task.node}`;
		return `${task.name}${where}, ${replicas.tally(task)}`;
	},
	/** Returns a task's state, with its version and health if it has them. */
	tally: (task: TaskMark): string =>
		`${task.stopping ? 'stopping' : replicas.state[task.state]}${task.version && ` ${replicas.versionName(task.version, task.difference)}`}${task.health && ` (${replicas.health[task.health]})`}`,
	/** Returns the status line at the top of a task's menu. */
	status(task: TaskMark, now: number): string {
		const age = lasting(now - task.since);
		if (task.state === 'missing' || task.stopping) return replicas.tally(task);
		return `${replicas.tally(task)} ${isEnded(task.state) ? `${age} ago` : `for ${age}`}`;
	},
	why(task: TaskMark): string {
		if (task.copy === 'old') return "it's an old copy: it has been replaced, but its container is still running";
		if (task.lost === 'runs') return 'its container is still running, but no manager can tell';
		if (task.lost === 'down') return 'its node is down, so this is the last thing that the managers heard';
		if (task.lost === 'unnoticed') return "its container isn't running, though it was at the last report";
		if (task.err !== '') return errorText(task.err);
		const { replaces } = task;
		if (!replaces) return '';
		const where = replaces.node === '' ? '' : ` on ${replaces.node}`;
		if (replaces.state === 'failed') return `replaces the task that failed${where}`;
		return replaces.state === 'rejected'
			? `replaces the task that was rejected${replaces.node === '' ? '' : ` by ${replaces.node}`}`
			: `replaces the task${where || ' before it'}`;
	},
	/** Describes the progress of a service's update, or returns '' if there's no update. */
	updateSentence({ name, wanted, update }: ServiceBand): string {
		if (!update) return '';
		const { state, image, config, updated, underWay } = update;
		const isRollback = state.startsWith('rollback');
		const done = isRollback ? 'rolled back' : 'updated';
		const more = underWay > 0 ? `, and ${underWay} ${underWay === 1 ? 'is' : 'are'} in progress` : '';
		const progress =
			updated === wanted
				? `${wanted === 1 ? `The only ${name} task has` : `${wanted === 2 ? 'Both' : `All ${wanted}`} ${name} tasks have`} been ${done}.`
				: wanted === 1
					? `The only ${name} task hasn't been ${done} yet.`
					: `So far, ${updated === 0 ? 'none' : updated} of the ${wanted} ${name} tasks ${updated === 1 ? 'has' : 'have'} been ${done}${more}.`;
		const what =
			state === 'updating' || state === 'rollback_started'
				? `${name} is being ${done}${image && ` to ${image}`}${config ? `, ${batch(config.parallelism)}` : ''}`
				: `The ${isRollback ? 'rollback' : 'update'} of ${name}${image && ` to ${image}`} is paused`;
		return `${what}. ${progress}`;
	},
	serviceSentence(band: ServiceBand, used: readonly string[], nodes: number, hasOldCopy: boolean): string {
		const { name, wanted, running, mode } = band;
		const finished = band.slots.filter(({ state }) => state === 'complete').length;
		const where =
			used.length <= 3
				? list(used)
				: used.length === nodes
					? `all ${nodes} nodes`
					: `${used.length} of the ${nodes} nodes`;
		if (mode.startsWith('global'))
			return running === 0 ? `${name} isn't running on any node.` : `${name} is running on ${where}.`;
		if (wanted === 0) return `${name} is scaled to zero.`;
		const done = finished === 0 ? '' : ` ${finished} ${name} ${finished === 1 ? 'task has' : 'tasks have'} finished.`;
		if (wanted === 1) {
			if (running > 0) return `The ${hasOldCopy ? 'new copy' : 'only replica'} of ${name} is running on ${where}.`;
			return finished > 0 ? `The only task of ${name} has finished.` : `The only replica of ${name} isn't running.`;
		}
		if (running === 0)
			return `${wanted === 2 ? `Neither replica of ${name} is` : `None of the ${wanted} replicas of ${name} are`} running.${done}`;
		const who =
			running >= wanted
				? `${wanted === 2 ? 'Both' : `All ${wanted}`} replicas of ${name} are`
				: `${running} of the ${wanted} replicas of ${name} ${running === 1 ? 'is' : 'are'}`;
		return `${who} running${used.length > 3 ? ', spread over' : ' on'} ${where}.${done}`;
	},
	stackSentence: (stack: string, services: readonly string[]): string =>
		`The ${stack} stack has the ${services.length === 1 ? 'service' : 'services'} ${list(services)}.`,
	containerSentence: (machine: string, names: readonly string[]): string =>
		`${machine} has ${names.length === 1 ? "a container that isn't" : "containers that aren't"} part of any service: ${listSome(names)}.`,
	unhealthySentence: (tasks: readonly string[]): string =>
		`${listSome(tasks)} failed ${tasks.length === 1 ? 'its health check' : 'their health checks'}.`,
	/**
	 * Summarises the Replicas diagram.
	 * @param used returns the names of the nodes that run a service's tasks
	 */
	sentence(
		{ services: bands, inSwarm, abandoned, isOld, nodeRows }: ReplicasViewModel,
		used: (band: ServiceBand) => readonly string[],
		nodes: readonly MachineMark[]
	): string {
		if (abandoned.length > 0) return replicas.abandoned(abandoned);
		if (!inSwarm) return "There's no swarm yet. Run docker swarm init to create a swarm.";
		const trouble = groupByState(nodes).map((marks) => machine.trouble(marks));
		const services =
			bands.length === 0
				? [`The swarm has ${count(nodes.length, 'node')}, but no services yet.`]
				: bands.flatMap((band) => [
						replicas.serviceSentence(
							band,
							used(band),
							nodes.length,
							nodeRows.some(({ tasks }) => tasks.some(({ service, copy }) => service === band.name && copy === 'old'))
						),
						band.isUnnoticed ? replicas.listed(band) : '',
						replicas.updateSentence(band)
					]);
		return [isOld ? replicas.old : '', ...services, ...trouble].filter((text) => text !== '').join(' ');
	},
	table: {
		caption: 'Tasks',
		head: ['Task', 'Node', 'State', 'Desired state', 'Since', 'Details'],
		services: 'Services',
		serviceHead: ['Service', 'Stack', 'Replicas', 'Image', 'Ports', 'Settings'],
		containers: 'Plain containers',
		containerHead: ['Container', 'Machine', 'Image'],
		verdicts: (task: string): string => `What the scheduler found for ${task}`,
		verdictHead: ['Node', 'Result', 'Finding'],
		results: { chosen: 'chosen', suitable: 'suitable', refused: 'ruled out' },
		countdowns: 'Countdowns',
		countdownHead: ['Name', 'What happens next'],
		nodes: 'Nodes',
		nodeHead: ['Node', 'Status', 'Address']
	}
};
