import type { ArrowKind, EventOf, TagKind } from '../../../core/view/moments/story.ts';
import { serviceDetail } from '../../../core/view/text/trace-texts.ts';
import type { Statements } from '../../narration/moment-text.ts';
import { count, lasting, listSome } from './phrases.ts';

const one = (names: readonly string[], singular: string, plural: string): string =>
	names.length === 1 ? singular : plural;
const all = (n: number): string => (n === 2 ? 'Both' : `All ${n}`);

function desiredState({ service: { name, mode, replicas }, what, detail }: EventOf<'service.change'>): string {
	if (what === 'rolled back') return `the previous settings of ${name}`;
	if (what === 'updated') {
		const { image } = serviceDetail(detail);
		return image ? `${name} runs ${image}` : `new settings for ${name}`;
	}
	return mode.startsWith('global') ? `${name} on every node` : `${count(replicas, 'replica')} of ${name}`;
}

const statements: Statements = {
	event: (_, event) => [event, ''],
	'under leader': ({ leader }, event) => [
		event,
		event.endsWith(` ${leader}`) ? ', the leader' : ` while ${leader} was the leader`
	],
	'failed round': ({ candidate, granted, needed, isFirst }) =>
		isFirst
			? ['The first election failed', `: ${candidate} only got ${granted} of the ${needed} votes it needed`]
			: [`${candidate} couldn't win the election`, `: it only got ${granted} of the ${needed} votes it needed`],
	timeout: ({ candidate, term }) => [
		`${candidate}'s timer ran out`,
		` without a heartbeat from a leader, so it became a candidate for term ${term}`
	],
	asked: ({ candidate, peers, unreached }) => [
		`${candidate} voted for itself and asked ${listSome(peers)} for ${one(peers, 'its vote', 'their votes')}`,
		unreached.length > 0
			? `, but couldn't reach ${unreached.length === peers.length ? one(peers, 'it', 'them') : listSome(unreached)}`
			: ''
	],
	voted: ({ candidate, voters, needed }) => [
		`${listSome(voters)} voted for ${candidate}`,
		`, which now had a majority of ${needed} votes, counting its own`
	],
	elected: ({ followers }, event) => [
		event,
		followers.length > 0 ? `, and ${listSome(followers)} started following it` : ''
	],
	forwarded: ({ leader }, event) => [event, `, which forwarded it to the leader, ${leader}`],
	stored({ event: change, leader, followers }, event) {
		const copied = followers.length > 0 ? ` and copied it to ${listSome(followers)}` : '';
		if (change.type === 'node.spec') return [event, `: ${leader} stored the change${copied}`];
		return [`${leader} stored the new desired state`, ` (${desiredState(change)})${copied}`];
	},
	created: ({ leader, tasks, isReplacement }) => [
		isReplacement
			? `${leader} created ${one(tasks, 'a replacement', 'replacements')} for ${listSome(tasks)}`
			: `${leader} created ${one(tasks, `the task ${tasks[0]}`, count(tasks.length, 'task'))}`,
		', to match the desired state'
	],
	running: ({ others }, event) => [
		event,
		others === 0
			? ''
			: others === 1
				? ', and the other new task has started, too'
				: `, and ${others} other new tasks have started, too`
	],
	started: ({ service, count: n }) => [`${all(n)} new ${service ? `${service} ` : ''}tasks are running`, ''],
	silent: ({ leader, nodes }) => [
		`${leader} got no heartbeats from ${listSome(nodes)}`,
		", but kept waiting and didn't replace any tasks yet"
	],
	down: ({ leader, nodes, afterMs }) => [`${leader} marked ${listSome(nodes)} Down`, ` after ${lasting(afterMs)}`],
	moved: ({ nodes, count: n }) => [
		`${listSome(nodes)} ${one(nodes, 'is', 'are')} Down`,
		`, and ${one(nodes, 'its', 'their')} ${n === 1 ? 'task has' : `${n} tasks have`} been replaced on ${n === 1 ? 'another node' : 'other nodes'}`
	],
	replacing: ({ tasks, kept, isStartFirst }) => [
		isStartFirst
			? `The update created ${one(tasks, 'a replacement', 'replacements')} beside ${listSome(tasks)}`
			: `The update told ${listSome(tasks)} to stop and created ${one(tasks, 'its replacement', 'their replacements')}`,
		kept > 0 ? `, leaving the other ${kept === 1 ? 'task' : `${kept} tasks`} alone for now` : ''
	],
	replaced: ({ task, node }) => [`The new ${task} started running`, ` on ${node}`],
	next: ({ task }) => [`Only then did the update move on to ${task}`, ''],
	updated: ({ service, count: n, image, isRollback }) => [
		`The ${isRollback ? 'rollback' : 'update'} has replaced ${count(n, `${service} task`)}`,
		`, and the new ${n === 1 ? 'one is' : 'ones are'} running${image ? ` ${image}` : ''}`
	],
	sent: ({ client, address, machine }) => [
		`${client ?? 'Your browser'} sent a request to ${address}`,
		machine === '' || address.startsWith(machine) ? '' : ` on ${machine}`
	],
	balanced: ({ machine, service, task, count: n }) => [
		`The routing mesh on ${machine} picked ${task}`,
		n === 1 ? `, the only ${service} task` : `, which was next in turn among the ${n} ${service} tasks`
	],
	crossed: ({ from, to, task }) =>
		from === to
			? [`The request stayed on ${from}`, `, where ${task} is running`]
			: [`The request crossed the ingress network from ${from} to ${to}`, `, where ${task} is running`],
	passed: ({ from, to, machine }) => [
		`${from} passed the request on to ${to}`,
		machine === '' || machine === to || machine === from ? '' : ` on ${machine}`
	]
};

/** Texts for stepping through what has just happened. */
export const moments = {
	open: 'Step through',
	openLong: 'Step through what just happened',
	previous: 'Previous moment',
	next: 'Next moment',
	position: (n: number, of: number): string => `${n} of ${of}`,
	statements,
	arrows: {
		'no heartbeat': 'No heartbeat',
		'vote?': 'Vote for me?',
		'no answer': 'No answer',
		yes: 'Yes',
		no: 'No',
		heartbeat: "I'm the leader",
		command: 'Your command',
		entry: 'Store this',
		assignment: 'Run this task'
	} satisfies Record<ArrowKind, string> as Record<ArrowKind, string>,
	tags: {
		timer: 'Timer ran out',
		new: 'New',
		old: 'Old',
		pulled: 'Image pulled',
		running: 'Running',
		down: 'Down',
		picked: 'Picked',
		command: 'You typed here'
	} satisfies Record<TagKind, string> as Record<TagKind, string>
};
