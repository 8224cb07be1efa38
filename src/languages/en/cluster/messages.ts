import { THIN_SPACE } from '../../../core/view/text/common.ts';
import { seconds, type MessagesTexts } from '../../../core/view/text/messages.ts';

const WHY_LOST = {
	partition: 'the network is split between the two',
	loss: 'the connection is unreliable',
	down: "the other machine isn't running",
	'': 'the connection is unreliable'
};

export const messages: MessagesTexts = {
	name: 'Messages diagram',
	noSwarm: { title: 'No managers yet', text: 'creates the first one.' },
	none: {
		title: 'No messages yet',
		text: 'Managers send each other messages as soon as there are at least two of them.'
	},
	filtered: {
		title: 'No messages like these',
		text: (n) =>
			`${n === 1 ? 'One other message is' : `${n} other messages are`} hidden. You can choose above what to show.`
	},
	show: 'Messages to show',
	topics: { votes: 'Votes', entries: 'Log entries', heartbeats: 'Heartbeats', requests: 'Requests' },
	answers: 'Answers',
	machine: 'Only messages from or to',
	allMachines: 'All managers',
	zoomIn: 'Zoom in',
	zoomOut: 'Zoom out',
	scale: (time) => `The bar is ${time} high`,
	duration: (ms) =>
		ms < 1 ? `less than 1${THIN_SPACE}ms` : ms < 1000 ? `${ms}${THIN_SPACE}ms` : `${seconds(ms)}${THIN_SPACE}s`,
	later: (time) => `${time} later`,
	latest: 'Latest messages',
	term: (n) => `leader, term ${n}`,
	keys: 'Up and down: previous and next message. Plus and minus: zoom.',
	legend: 'The longer a message takes, the more its arrow slants. Answers are dashed, and a cross marks what got lost.',
	alike: (n) =>
		`There ${n === 1 ? 'is another message' : `are ${n} more messages`} like it here. Zoom in to see ${n === 1 ? 'both' : 'them all'}.`,
	fate({ fate, why, to, latencyMs }) {
		if (fate === 'flying') return `It hasn't reached ${to} yet.`;
		if (fate === 'refused') return `${to} couldn't take it, because Docker isn't running there.`;
		return fate === 'lost' ? `It got lost because ${WHY_LOST[why]}.` : `It took ${messages.duration(latencyMs)}.`;
	},
	became({ fate, why, latencyMs }) {
		if (fate === 'flying') return 'on its way';
		if (fate === 'refused') return "refused, Docker isn't running";
		return fate === 'lost' ? `lost, ${WHY_LOST[why]}` : `arrived after ${messages.duration(latencyMs)}`;
	},
	sentence(sent, missed, leader, seenBy) {
		const who = leader === '' ? 'The managers have no leader at the moment.' : `${leader} is the leader.`;
		const whose = seenBy === '' ? 'the managers sent each other' : `${seenBy} sent and received`;
		const some = `${sent === 0 ? 'no messages' : sent === 1 ? 'one message' : `${sent} messages`}`;
		const lost =
			missed === 0 ? '' : missed === sent ? ', and none of them arrived' : `, and ${missed} of them didn't arrive`;
		return `${who} In the last ten seconds, ${whose} ${some}${lost}.`;
	},
	table: { caption: 'Messages, newest first', head: ['Time', 'From', 'To', 'Kind', 'What became of it'] }
};
