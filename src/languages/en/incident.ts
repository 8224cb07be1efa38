import type { Loss } from '../../core/lesson/incident/keep.ts';
import type { BuiltInRisk } from '../../core/lesson/incident/remarks.ts';

/** Texts for incidents (troubleshooting exercises). */
export const incident = {
	kind: (difficulty: number): string => `Incident, difficulty ${difficulty} of 3`,
	variant: (seed: number): string => `Variant ${seed}`,
	surprise: 'A surprise',
	surpriseMe: 'Surprise me',
	difficulty: (difficulty: number): string => `Difficulty ${difficulty} of 3`,
	veil: 'The diagram shows what the managers know. Faults and causes stay hidden until the debrief.',
	preparing: 'Preparing the cluster…',
	fixed: "I've fixed it",
	testing: "Testing your fix. This won't change your cluster…",
	passed: 'Your fix has passed every test.',
	tests: 'Tests',
	testAgain: 'Test again',
	passedAgain: 'Your cluster has passed every test again.',
	stillSolved: "Your cluster doesn't pass as it is now. Your earlier fix still counts.",
	diagnosis: {
		ask: 'What was the cause?',
		notScored: "This isn't scored.",
		skip: 'Skip to the debrief',
		right: "That's the cause that you named.",
		other: (said: string): string => `You said “${said}”, but that wasn't the cause here.`
	},
	recovering: "Your fix hasn't taken full effect yet, so some requests are still failing.",
	untested: '(not tested yet)',
	whilePaused: (loss: string): string =>
		`${loss} Its last update is paused, and <code>docker service ps --no-trunc</code> shows why.`,
	afterTest: (loss: string): string => `After this test, something was wrong: ${loss}`,
	lost: {
		gone: (name): string => `${name} is gone.`,
		stopped: (name, replicas): string =>
			replicas > 1
				? `${name} has fewer than ${replicas} replicas that stay up.`
				: `${name} isn't running, or doesn't stay up.`,
		program: (name): string => `${name} is up, but it isn't running its program.`,
		bypassed: (name): string => `No requests reach ${name} any more.`,
		content: (name): string => `${name} has lost its original content.`,
		unused: (name): string => `A service that needs the original ${name} no longer gets it.`,
		changed: (name): string => `${name} had to stay as it was, but it has been changed.`,
		data: (name): string => `Some of the original data is missing from the volumes of ${name}.`,
		idle: (name): string => `${name} can't take tasks.`
	} satisfies Record<Loss['how'], (name: string, replicas: number) => string>,
	remarks: (count: number): string => (count === 1 ? 'It still leaves a risk.' : `It still leaves ${count} risks.`),
	risksLater: 'Answer or skip the question to read more.',
	findingRisks: 'Checking whether your fix leaves any risks…',
	risksUnknown: "Swarmlab couldn't check whether your fix leaves any risks.",
	risks: {
		'fewer-replicas': (names): string => `You've scaled down ${names}, so a single failure now hurts more.`,
		'no-healthcheck': (names): string =>
			`There's no real health check for ${names} any more, so a broken task would keep getting requests.`,
		'no-limit': (names): string => `You've removed the memory limit of ${names}. A leak could now use up a whole node.`,
		'no-reservation': (names): string =>
			`You've removed the memory reservation of ${names}, so the scheduler can now overfill a node.`,
		'node-unused': (names): string =>
			`You've left ${names} drained or paused, so the other nodes have to take all new tasks.`,
		'node-down': (names): string =>
			`The swarm still lists ${names} as <code>Down</code>. If an entry is an old one, remove it by its ID with <code>docker node rm</code>, so that a real failure stands out.`,
		'even-managers': (names): string =>
			`The managers are now ${names}. An even number can't survive more failures than one manager fewer could.`
	} satisfies Record<BuiltInRisk, (names: string) => string>,
	notPassed: "Your cluster hasn't passed yet. The tests haven't changed it.",
	crashed:
		"Swarmlab couldn't run the tests. That's our fault. Try again, or save the recording from the menu and send it to us.",
	giveUp: 'Give up and read the debrief',
	assisted: 'Marks this incident as assisted',
	again: 'Start again',
	another: 'Try another variant',
	anotherText: 'Other names and nodes, and another cause if there is one',
	left: { title: 'This is a new variant.', text: 'Your work on the last one is kept.', back: 'Go back to it' },
	debrief: 'Debrief',
	cause: 'This is what caused it:',
	showProblem: 'Show what it led to',
	mistake: 'This was the mistake:',
	mistakeIn: (path: string, machine: string): string => `The mistake was this line of ${path} on ${machine}:`,
	trigger: 'It did no harm until this happened:',
	clues: 'The settings and errors behind the problem',
	cluesUnknown: "Swarmlab couldn't read the settings behind this problem.",
	objects: { service: 'Service', node: 'Machine', network: 'Network' },
	beforeArrival: 'Before you took over:',
	atArrival: '(when you took over)',
	notSet: 'not set',
	reported: (who: string, machine: string): string => `${who} on ${machine}:`,
	rewind: 'Rewind to the cause',
	timeline: {
		shortened: 'The timeline leaves out the long waits in this story. It marks:',
		cause: 'the cause',
		command: 'a command',
		fault: 'a fault',
		arrival: 'when you took over',
		leader: 'who was the leader'
	},
	commands: 'Commands',
	yours: (count: number): string => `Yours (${count})`,
	none: "You didn't run any.",
	exit: (code: number): string => `exit code ${code}`,
	route: (count: number): string => `A short route (${count})`,
	edit: (file: string): string => `Edit ${file}`,
	visitors: 'What visitors went through',
	allServed: (site: string, served: number): string => `${site}: all requests succeeded (${served}).`,
	someFailed: (site: string, failed: number, all: number): string => `${site}: ${failed} of ${all} requests failed.`,
	lastFailure: (clock: string): string => `The last one failed at ${clock}.`,
	errorEntry: 'How to fix this on a real swarm',
	learn: 'Learn more in'
};

export type IncidentTexts = typeof incident;
