import type { TraceEvent } from '../../trace-events.ts';
import type { SeenEvent } from '../cluster.ts';

type Type = TraceEvent['type'];
type Find = (seq: number) => SeenEvent | undefined;

/** Event types for the learner's own actions, which need no further explanation. */
const ACTIONS: readonly Type[] = ['command', 'fault'];

/**
 * For each event type, the types of earlier event that may be given as its reason. The default is the learner's
 * actions. This skips the many low-level steps in the trace's chain of causes.
 */
const REASONS: Partial<Record<Type, readonly Type[]>> = {
	'node.state': [...ACTIONS, 'raft.role'],
	'service.change': [...ACTIONS, 'task.state'],
	'service.pause': ['task.state'],
	'task.state': [...ACTIONS, 'service.change', 'node.spec', 'node.state', 'task.state', 'container'],
	'volume.empty': [...ACTIONS, 'service.change', 'node.spec', 'node.state', 'task.state'],
	'task.gone': [...ACTIONS, 'service.change', 'node.state', 'task.state'],
	restart: [...ACTIONS, 'node.spec', 'node.state', 'task.state'],
	'raft.role': [...ACTIONS, 'node.spec', 'raft.role'],
	'classic.manager': [...ACTIONS, 'discovery.key'],
	'classic.engine': [...ACTIONS, 'classic.manager'],
	'discovery.key': [...ACTIONS, 'classic.agent'],
	// These events need no reason, because their descriptions already include one.
	fault: [],
	'command.end': [],
	'scheduler.assign': [],
	'api.response': [],
	'net.heal': [],
	'net.firewall': [],
	'net.uplink': [],
	'net.registry': [],
	'machine.disk': [],
	'machine.clock': [],
	'ingress.accept': [],
	'ingress.forward': [],
	'raft.commit': [],
	'raft.load': [],
	'raft.members': [],
	'raft.stop': [],
	// Don't cite a fault as the reason, because it would only repeat what happened to the machine.
	machine: ['command'],
	'scheduler.wait': [],
	'scheduler.retry': [],
	'ingress.reply': [],
	'ingress.fail': [],
	journey: [],
	visit: [],
	health: [],
	volume: [],
	'classic.schedule': [],
	'raft.vote': [],
	'raft.truncate': [],
	'raft.ignored': [],
	'net.drop': []
};

/** Maximum number of causes to follow when searching for a reason. */
const MAX_HOPS = 2000;
/**
 * Maximum number of intermediate reasons between an event and the learner's action for the explanation to mention both.
 */
const MAX_STEPS = 5;

/**
 * Returns an event's nearest reason, followed by the learner's action that led to it, if any.
 * @param find looks up an event by its sequence number
 */
export function reasonsOf(event: SeenEvent, find: Find): SeenEvent[] {
	const nearest = reasonOf(event, find);
	if (!nearest) return [];
	const action = isAction(nearest) ? undefined : rootActionOf(nearest, find);
	return action ? [nearest, action] : [nearest];
}

/**
 * Follows an event's reasons back to an action of the learner. Returns undefined if there's none within a few steps.
 */
function rootActionOf(event: SeenEvent, find: Find): SeenEvent | undefined {
	let reason = reasonOf(event, find);
	for (let steps = 1; reason && !isAction(reason) && steps < MAX_STEPS; steps++) reason = reasonOf(reason, find);
	return reason && isAction(reason) ? reason : undefined;
}

/** Returns true if an event should get no reason, because its description already has one or a reason would mislead. */
function isSelfExplaining(event: SeenEvent, find: Find): boolean {
	switch (event.type) {
		case 'container':
			return endedByItself(event, find);
		case 'image':
			return event.state === 'missing';
		case 'raft.role':
			return event.why.startsWith('refused by');
		case 'net.send':
			return event.reply !== undefined || event.what.startsWith('commit ');
		default:
			return false;
	}
}

function reasonOf(event: SeenEvent, find: Find): SeenEvent | undefined {
	if (isSelfExplaining(event, find)) return undefined;
	const types = REASONS[event.type] ?? ACTIONS;
	let cause = find(event.cause);
	for (let hops = 0; cause && hops < MAX_HOPS; hops++) {
		if (recoveredByChance(event, cause)) return undefined;
		if (types.includes(cause.type) && isReason(cause, event, find)) {
			// A leader's direct reason is only an action if that was a repair, which has also brought the node back.
			const isBack = event.type === 'node.state' && event.node.state === 'ready';
			return (isBack || isCarriedOut(cause, find) ? actionOf(cause, find) : undefined) ?? cause;
		}
		cause = find(cause.cause);
	}
	return undefined;
}

/** Returns true if a node recovered without any repair, just because one of its messages got through. */
function recoveredByChance(event: SeenEvent, cause: SeenEvent): boolean {
	return event.type === 'node.state' && cause.type === 'node.state' && cause.node.state === 'down' && !event.gone;
}

/** Returns the event's direct reason if that's an action of the learner. */
function actionOf(event: SeenEvent, find: Find): SeenEvent | undefined {
	const reason = reasonOf(event, find);
	return reason && isAction(reason) ? reason : undefined;
}

function isAction({ type }: SeenEvent): boolean {
	return ACTIONS.includes(type);
}

/** Returns true if the event merely carries out a command, so that the command is the better explanation. */
function isCarriedOut(event: SeenEvent, find: Find): boolean {
	if (event.type === 'raft.role') {
		// A swarm's only manager elects itself as soon as it starts, so the command that started it explains the election.
		const campaign = event.role === 'leader' ? find(event.cause) : event;
		return campaign?.type === 'raft.role' && campaign.role === 'candidate' && campaign.why === 'campaign';
	}
	return ['service.change', 'node.spec', 'classic.agent', 'classic.manager'].includes(event.type);
}

/** Returns true if `cause`, whose type is already known to be relevant, really explains `event`. */
function isReason(cause: SeenEvent, event: SeenEvent, find: Find): boolean {
	switch (cause.type) {
		case 'task.state':
			// An ended task explains its replacement, but not the replacement's own failure.
			return hasEnded(cause) && !(event.type === 'task.state' && hasEnded(event));
		case 'container':
			return (
				event.type === 'task.state' && hasEnded(event) && cause.taskId === event.task.id && endedByItself(cause, find)
			);
		case 'node.state':
			return cause.node.state !== 'unknown' || cause.gone === true;
		case 'raft.role':
			if (event.type === 'node.state') return cause.role === 'leader';
			if (event.type !== 'raft.role' || event.why === 'start') return false;
			if (event.role === 'leader') return cause.role === 'candidate';
			// Only another manager's election explains why a manager became a follower.
			return event.role === 'follower' && cause.role !== 'follower' && cause.where !== event.where;
		case 'discovery.key':
			return cause.op === 'expired' || cause.op === 'deleted';
		default:
			return true;
	}
}

/**
 * Returns true if a container's program exited on its own. The command that started it must then not be cited as the
 * reason.
 */
export function endedByItself(event: Extract<SeenEvent, { type: 'container' }>, find: Find): boolean {
	if (event.state !== 'exited') return false;
	let cause = find(event.cause);
	while (cause && !isAction(cause) && cause.type !== 'container' && cause.type !== 'task.state') {
		if (cause.type === 'api.request' && cause.seq === event.cause && /containers.*\/start$/.test(cause.path))
			return true;
		cause = find(cause.cause);
	}
	return cause !== undefined && !isAction(cause);
}

function hasEnded({ task, was }: Extract<SeenEvent, { type: 'task.state' }>): boolean {
	return ['failed', 'rejected', 'complete'].includes(task.state) && was !== task.state;
}
