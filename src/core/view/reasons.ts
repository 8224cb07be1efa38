import type { TraceEvent } from '../trace-events.ts';
import type { SeenEvent } from './cluster.ts';

type Type = TraceEvent['type'];
type Find = (seq: number) => SeenEvent | undefined;

/** What the learner did. It needs no reason. */
const DEEDS: readonly Type[] = ['command', 'fault'];

/**
 * What is worth telling as the reason of an event, by the event's type; for types left out, what the learner did. The
 * causes in the trace go step by step: from a task to its container, to the image, to the message that ordered it. The chain
 * shows them all; the line gives the answer that a colleague would give.
 */
const REASONS: Partial<Record<Type, readonly Type[]>> = {
	'node.state': [...DEEDS, 'raft.role'],
	'service.change': [...DEEDS, 'task.state'],
	'service.pause': ['task.state'],
	'task.state': [...DEEDS, 'service.change', 'node.spec', 'node.state', 'task.state', 'container'],
	'volume.empty': [...DEEDS, 'service.change', 'node.spec', 'node.state', 'task.state'],
	'task.gone': [...DEEDS, 'service.change', 'node.state', 'task.state'],
	restart: [...DEEDS, 'node.spec', 'node.state', 'task.state'],
	'raft.role': [...DEEDS, 'node.spec', 'raft.role'],
	'classic.manager': [...DEEDS, 'discovery.key'],
	'classic.engine': [...DEEDS, 'classic.manager'],
	'discovery.key': [...DEEDS, 'classic.agent'],
	// Their sentences say why.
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
	// A fault says it all.
	machine: ['command'],
	'scheduler.wait': [],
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

/** How far back a reason is looked for. */
const HOPS = 2000;
/** How many reasons may lie between an event and what the learner did, to name both in one line. */
const STEPS = 5;

/**
 * Why an event happened: its nearest reason, and what the learner did to bring that about, if anything.
 * @param find a kept event by its number
 */
export function reasonsOf(event: SeenEvent, find: Find): SeenEvent[] {
	const nearest = reasonOf(event, find);
	if (!nearest) return [];
	const deed = isDeed(nearest) ? undefined : rootDeedOf(nearest, find);
	return deed ? [nearest, deed] : [nearest];
}

/** What the learner did in the end: reasons have reasons. */
function rootDeedOf(event: SeenEvent, find: Find): SeenEvent | undefined {
	let reason = reasonOf(event, find);
	for (let steps = 1; reason && !isDeed(reason) && steps < STEPS; steps++) reason = reasonOf(reason, find);
	return reason && isDeed(reason) ? reason : undefined;
}

/** Events of types that usually need a reason, where the sentence already has one or a reason would be misread. */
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
	const types = REASONS[event.type] ?? DEEDS;
	let cause = find(event.cause);
	for (let hops = 0; cause && hops < HOPS; hops++) {
		if (isLucky(event, cause)) return undefined;
		if (types.includes(cause.type) && isReason(cause, event, find)) {
			return (isCarriedOut(cause, find) ? deedOf(cause, find) : undefined) ?? cause;
		}
		cause = find(cause.cause);
	}
	return undefined;
}

/** A node is Ready again although nothing has been repaired: one of its messages got through. */
function isLucky(event: SeenEvent, cause: SeenEvent): boolean {
	return event.type === 'node.state' && cause.type === 'node.state' && cause.node.state === 'down' && !event.gone;
}

/** What the learner did, if that's the reason of the event. */
function deedOf(event: SeenEvent, find: Find): SeenEvent | undefined {
	const reason = reasonOf(event, find);
	return reason && isDeed(reason) ? reason : undefined;
}

function isDeed({ type }: SeenEvent): boolean {
	return DEEDS.includes(type);
}

/** What only carries out a command: the command itself says more. */
function isCarriedOut(event: SeenEvent, find: Find): boolean {
	if (event.type === 'raft.role') {
		// Who is the only manager campaigns because it was told to begin, and wins.
		const campaign = event.role === 'leader' ? find(event.cause) : event;
		return campaign?.type === 'raft.role' && campaign.role === 'candidate' && campaign.why === 'campaign';
	}
	return ['service.change', 'node.spec', 'classic.agent', 'classic.manager'].includes(event.type);
}

/** Of the events of a telling type only some are a reason for this one. */
function isReason(cause: SeenEvent, event: SeenEvent, find: Find): boolean {
	switch (cause.type) {
		case 'task.state':
			// A task doesn't fail because the one before it did.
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
			// Nobody becomes a follower because of their own election.
			return event.role === 'follower' && cause.role !== 'follower' && cause.where !== event.where;
		case 'discovery.key':
			return cause.op === 'expired' || cause.op === 'deleted';
		default:
			return true;
	}
}

/**
 * Whether nobody ended a container. A program that ends by itself doesn't do so because somebody started it, so what the
 * learner did before that is no reason.
 */
function endedByItself(event: Extract<SeenEvent, { type: 'container' }>, find: Find): boolean {
	if (event.state !== 'exited') return false;
	let cause = find(event.cause);
	while (cause && !isDeed(cause) && cause.type !== 'container' && cause.type !== 'task.state') {
		if (cause.type === 'api.request' && cause.seq === event.cause && /containers.*\/start$/.test(cause.path))
			return true;
		cause = find(cause.cause);
	}
	return cause !== undefined && !isDeed(cause);
}

function hasEnded({ task, was }: Extract<SeenEvent, { type: 'task.state' }>): boolean {
	return ['failed', 'rejected', 'complete'].includes(task.state) && was !== task.state;
}
