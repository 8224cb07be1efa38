import type { Wording } from '../../core/lesson/explain/observation.ts';
import type { Consequence } from '../../core/sandbox/answer.ts';
import type { VolumeContent } from '../../core/trace-events.ts';
import { count, lasting, listSome } from './cluster/phrases.ts';

const named = (names: readonly string[]): string => listSome(names.map((name) => `\`${name}\``));
const does = (names: readonly string[], one: string, many: string): string =>
	`${named(names)} ${names.length > 1 ? many : one}`;

function stays({ unit, count: all, rows }: VolumeContent): string {
	const n = rows || all;
	return `${count(n, rows ? 'row' : unit.slice(0, -1))} ${n === 1 ? 'stays' : 'stay'}`;
}

const consequences: Wording<Consequence> = {
	refused: ({ error }) => `Docker refuses: \`${error}\``,
	emptied: ({ service, left }) =>
		`\`${service}\` starts empty, and its ${stays(left.content)} behind on \`${left.where}\`.`,
	otherData: ({ service }) => `\`${service}\` comes back without some of the data that it has now.`,
	lostKeys: ({ service, lost }) =>
		`\`${service}\` loses the ${lost === 1 ? 'key' : `${lost} keys`} that it hasn't saved.`,
	noQuorum: () => 'The managers lose their quorum, so nothing can be changed or moved.',
	quorumGap: ({ ms }) => `The managers lose their quorum for about ${lasting(ms)}.`,
	short: ({ service, has, had, isPending }) =>
		`\`${service}\` ${has === 0 ? 'stays down' : `is left with ${has} of ${had} replicas`}${isPending ? ', because no other node fits it' : ''}.`,
	silent: ({ sites }) => `Requests to ${named(sites)} keep failing.`,
	containers: ({ names }) =>
		`${names.length > 1 ? 'The containers' : 'The container'} ${does(names, 'stays', 'stay')} down.`,
	quorum: ({ electionMs }) =>
		`The managers keep their quorum${electionMs > 1000 ? `, and elect a new leader in about ${lasting(electionMs)}` : ''}.`,
	moved: ({ services, nodes }) => `${does(services, 'moves', 'move')} to ${named(nodes)}.`,
	returned: ({ services, machine }) => `${does(services, 'starts', 'start')} again on \`${machine}\`.`,
	global: ({ services }) => `${does(services, 'keeps', 'keep')} running on the other nodes.`,
	unused: ({ machine }) => `\`${machine}\` has no tasks to move.`,
	requests: ({ failed, ms }) =>
		failed === 0
			? 'No request fails.'
			: `Visitors get ${count(failed, 'error')}${ms >= 1000 ? `, over about ${lasting(ms)}` : ''}.`
};

/** The answer to a machine's "What if?". */
export const whatIf = {
	waiting: 'Trying it on a copy…',
	failed: "That couldn't be tried on a copy.",
	label: 'What would happen, on a copy of your swarm',
	title: 'What if, on a copy: ',
	before: 'This is your swarm now.',
	answer: 'The answer',
	consequences,
	space: ' '
};

export type WhatIfTexts = typeof whatIf;
