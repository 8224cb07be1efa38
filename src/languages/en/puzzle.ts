import type { Wording } from '../../core/lesson/explain/observation.ts';
import type { Shortfall } from '../../core/sandbox/goal-check.ts';
import type { PuzzleGoal } from '../../core/world/puzzle.ts';
import { count, listSome } from './cluster/phrases.ts';

const goals: Wording<PuzzleGoal> = {
	data: ({ service }) => `\`${service}\` has its data back`,
	quorum: () => 'The managers have a quorum',
	port: ({ port, service }) => `\`${service}\` answers on port ${port} without errors`,
	replicas: ({ service, count: n, image }) => `\`${service}\` is running ${count(n, 'replica')} of \`${image}\``,
	node: ({ machine }) => `\`${machine}\` is ready, and can take tasks`
};

const shortfalls: Wording<Shortfall> = {
	gone: () => "There's no such service.",
	otherProgram: () => "It's up, but it isn't running the program that it used to.",
	stopped: () => "It isn't running, or doesn't stay up.",
	otherData: () => "It's running, but without the data that it used to have.",
	unpublished: () => "It doesn't publish that port.",
	hostMode: () => "The port used to be open on every node. Now it's only open where a task is running.",
	otherPage: () => 'It answers, but not with the page that it used to show.',
	silent: () => 'Requests to that port still fail.',
	leaderless: () => "They don't have one yet.",
	idle: () => "It can't take tasks yet.",
	running: ({ has }) => (has === 0 ? 'None is running.' : `Only ${has} ${has === 1 ? 'is' : 'are'} running.`),
	emptySwarm: ({ services }) => `This is a new swarm, without ${listSome(services.map((name) => `\`${name}\``))}.`,
	unsteady: () => "It works at times, but doesn't keep working."
};

/** Texts for making a puzzle out of a broken sandbox, and for solving one. */
export const puzzle = {
	goals,
	shortfalls,
	make: {
		title: 'Share as a puzzle',
		searching: 'Looking for what used to work…',
		failed: "The puzzle couldn't be made.",
		nothing:
			'Nothing is broken that worked earlier, or it heals by itself. Deploy a service and let it run. Then break something, and come back here.',
		choose: "These worked earlier and don't now. Which ones should they fix?",
		symptom: 'Say what they would notice, in one sentence',
		example: 'The shop has been down since this morning.',
		needsGoal: 'Tick at least one goal.',
		needsSymptom: 'Write one sentence first.',
		hidden: "They won't see your commands until they've fixed it or given up.",
		tryIt: 'Try it first',
		tryWhy: "Swarmlab can't tell whether the goals can be reached.",
		link: 'Copy link',
		embed: 'Copy embed code',
		copied: { link: 'Link copied.', embed: 'Embed code copied.' },
		tooLong: 'This puzzle is too long for a link, so send it as a file. They open it with "Open file" in the menu.',
		file: 'Save the puzzle',
		fileName: 'swarmlab-puzzle.json',
		close: 'Close'
	},
	kind: 'A puzzle that somebody has shared',
	title: 'Something is broken',
	goalsTitle: 'Your goals',
	veil: "The diagram shows what the managers know. You'll see what happened once you've fixed it. There are no marks.",
	fixed: "I've fixed it",
	testing: 'Testing your fix on a copy…',
	notYet: "It isn't fixed yet.",
	solved: 'Solved! Your fix has held on a copy.',
	crashed: "The test couldn't be run. Try again.",
	giveUp: 'Give up, and see what happened',
	happened: 'What happened before you arrived',
	earlier: (n: number): string => `${count(n, 'earlier action')}, while it still worked`,
	yours: 'What you did'
};

export type PuzzleTexts = typeof puzzle;
