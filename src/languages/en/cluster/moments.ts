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
	'failed round'({ candidate, granted, needed, which }) {
		const votes = `only got ${granted} of the ${needed} votes it needed`;
		if (which === 'last') return [`${candidate} couldn't win the election`, `: it ${votes}`];
		return which === 'first'
			? ['The first election failed', `: ${candidate} ${votes}`]
			: ['The swarm had no quorum', `: ${candidate} ${votes} to become leader`];
	},
	timeout: ({ candidate, term }) => [
		`${candidate}'s timer ran out`,
		` without a heartbeat from a leader, so it's about to start an election for term ${term}`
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
	'elected after': ({ leader, hadQuorum }, event) => [
		event,
		hadQuorum
			? `, which led to an election: ${leader} became leader`
			: `, so the swarm has a quorum again: ${leader} became leader`
	],
	'no quorum': ({ running, of, needed }) => [
		'The swarm has lost its quorum',
		of === 1
			? ": its only manager isn't available"
			: `: it needs ${needed} of its ${of} managers, and has ${running === 0 ? 'none' : `only ${running}`}`
	],
	unanswered: ({ leader, silent, reached, needed }) => [
		`${leader} got no answer from ${listSome(silent)}`,
		`, which left it with ${reached} of the ${needed} managers that a quorum needs`
	],
	overtaken: ({ leader, from, term }) => [
		`${leader} stepped down as leader`,
		` because ${from ?? 'another manager'} had already reached term ${term}`
	],
	'caught up': ({ task, node }) => [`The new leader could then start tasks again`, `: ${task} is running on ${node}`],
	founded: ({ node }) => [`${node} created a new swarm`, ' and became its leader, as the only manager'],
	ready: ({ node, takesTasks }) => [`${node} is Ready`, takesTasks ? ', so it can also run tasks itself' : ''],
	applied: ({ node }) => [`${node} asked to join the swarm`, ''],
	admitted: ({ node, role }) => [`The leader accepted ${node}`, ` and issued it a ${role}'s certificate`],
	joined: ({ node, role, takesTasks }) => [
		`${node} is now a ${role} in the swarm`,
		takesTasks ? ', and the leader can give it tasks' : ''
	],
	certified: ({ nodes }) => [
		`${listSome(nodes)} got ${one(nodes, "a manager's certificate", "managers' certificates")}`,
		' from the leader'
	],
	'in raft': ({ nodes, leader, managers, needed }) => [
		`${listSome(nodes)} ${one(nodes, 'is now a manager', 'are now managers')} with a copy of ${leader}'s log`,
		`, so a quorum is ${needed} of ${managers} managers`
	],
	forwarded: ({ leader }, event) => [event, `, which forwarded it to the leader, ${leader}`],
	stored({ event: change, leader, followers }, event) {
		const copied = followers.length > 0 ? ` and copied it to ${listSome(followers)}` : '';
		if (change.type === 'node.spec') return [event, `: ${leader} stored the change${copied}`];
		return [`${leader} stored the new desired state`, ` (${desiredState(change)})${copied}`];
	},
	created: ({ tasks, isReplacement }) => [
		isReplacement
			? `The leader created ${one(tasks, 'a replacement', 'replacements')} for ${listSome(tasks)}`
			: `The leader created ${one(tasks, `the task ${tasks[0]}`, count(tasks.length, 'task'))}`,
		', to match the desired state'
	],
	pulled: ({ task }, event) => [event, ` for ${task}`],
	running: ({ others }, event) => [
		event,
		others === 0
			? ''
			: others === 1
				? ', and the other new task has started, too'
				: `, and ${others} other new tasks have started, too`
	],
	started: ({ service, count: n }) => [`${all(n)} new ${service ? `${service} ` : ''}tasks are running`, ''],
	surplus: ({ service, tasks, replicas }) => [
		`The leader picked ${listSome(tasks)} to stop`,
		replicas === 0
			? `, because ${service} should have no replicas`
			: `, because ${service} should only have ${count(replicas, 'replica')}`
	],
	dismissed: ({ nodes, count: n }) => [`The leader told ${listSome(nodes)} to stop ${count(n, 'task')}`, ''],
	'scaled down': ({ service, count: n, replicas, isDone }) => [
		`${count(n, `${service} task`)} ${isDone ? (n === 1 ? 'has been' : 'have been') : n === 1 ? 'is being' : 'are being'} stopped`,
		`, which leaves ${replicas === 0 ? 'none' : replicas}`
	],
	silent: ({ nodes }) => [
		`The leader got no heartbeats from ${listSome(nodes)}`,
		", but kept waiting and didn't replace any tasks yet"
	],
	down: ({ nodes, afterMs }) => [`The leader marked ${listSome(nodes)} Down`, ` after ${lasting(afterMs)}`],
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
	save: 'Save as a GIF',
	previous: 'Previous moment',
	next: 'Next moment',
	position: (n: number, of: number): string => `${n} of ${of}`,
	/** Labels for the time that a film leaves out or compresses, and for the commands that it leaves out. */
	later: (ms: number): string => `${lasting(ms)} later`,
	spedUp: (ms: number): string => `${lasting(ms)}, sped up`,
	leftOut: (n: number): string => `${count(n, 'command')} not shown`,
	statements,
	arrows: {
		'no heartbeat': 'No heartbeat',
		'vote?': 'Vote for me?',
		'no answer': 'No answer',
		yes: 'Yes',
		no: 'No',
		heartbeat: "I'm the leader",
		command: 'Forwarded command',
		entry: 'Store this',
		term: 'My term is later',
		log: 'Copy my log',
		join: 'May I join?',
		certificate: 'New certificate',
		stop: 'Stop'
	} satisfies Record<ArrowKind, string> as Record<ArrowKind, string>,
	tags: {
		timer: 'Timer ran out',
		new: 'New',
		old: 'Old',
		pulled: 'Image pulled',
		killed: 'Killed',
		surplus: 'Not needed',
		down: 'Marked Down',
		picked: 'Its turn',
		command: 'Command',
		stored: 'Stored the change',
		founder: 'Created the swarm',
		ready: 'Ready',
		joined: 'Joined',
		asking: 'Vote for me?',
		majority: 'Majority',
		'no majority': 'No majority',
		'was leader': 'Was the leader',
		'stepped down': 'Stepped down',
		lost: 'Just lost',
		back: 'Back again',
		'new manager': 'New manager'
	} satisfies Record<TagKind, string> as Record<TagKind, string>
};
