import type { Remark } from '../../core/drill/output/say-once.ts';
import type { Kind, Test } from '../../core/drill/report.ts';
import { units } from './page/phrases.ts';

const doing: Record<Test['type'], (service: string) => string> = {
	deploy: () => 'deploying the stack',
	update: (service) => `updating \`${service}\``,
	release: (service) => `rolling out a broken \`${service}\``,
	power: (service) => `cutting the power to a node with \`${service}\``,
	leader: () => 'stopping the leader'
};

/** Labels for the kinds of finding. They must fit in a box of the App diagram. */
const kinds: Record<Kind, string> = {
	'invalid-file': 'invalid file',
	'invalid-hint': 'invalid hint',
	'changed-value': 'A value is misread',
	'unread-env-file': ".env isn't read",
	'never-starts': "doesn't start",
	'no-answer': "doesn't answer",
	'data-left-behind': 'data left behind',
	'data-split': 'data is split or shared',
	'missing-path': 'missing path',
	'needs-manager': 'needs a manager',
	'open-database': 'database port is open',
	'stays-stopped': 'may stay stopped',
	'update-stuck': 'update gets stuck',
	'update-drops-requests': 'update drops requests',
	'bad-release-stays': 'bad release stays',
	'single-point-of-failure': 'single point of failure',
	'missing-on-swarm': 'missing on your swarm',
	'ignored-key': 'ignored key'
};

/** Texts for the fire drill's page, apart from the report itself. */
export const drillPage = {
	title: 'A fire drill for your stack',
	summary: 'Find out what your visitors would notice when something goes wrong, before you deploy for real.',
	does: [
		'Swarmlab deploys your stack on copies of a simulated swarm, and sends visitors to it.',
		'It updates each service, and then rolls out a broken release.',
		"It cuts the power to each service's node, and stops the leader.",
		'Where it knows a safe remedy, it tests that, too, and offers it as a patch.'
	],
	how: 'Paste your stack file, or open it together with the files that it names, such as `.env`, Dockerfiles and configs. Everything stays in your browser.',
	fromSandbox: (name: string): string =>
		`This is \`${name}\`, which was last deployed in your sandbox. Changes that you make here don't affect the sandbox.`,
	otherStack: (name: string): string =>
		`Your sandbox has deployed \`${name}\`, which differs from your file on this page.`,
	useStack: "Replace my file with the sandbox's",
	withoutOverrides: (name: string, others: readonly string[]): string =>
		`This page tests one file, so it has \`${name}\` without \`${others.join('`, `')}\`.`,
	example: 'Try it with an example',
	pipeline: 'To do the same in a pipeline, run',

	stackFile: 'Your stack file',
	paste: 'Paste your stack file here.',
	open: 'Open…',
	notOpened: "That file couldn't be opened.",
	add: (path: string): string => `Add ${path}…`,
	remove: (name: string): string => `Remove ${name}`,
	swarm: 'Swarm',
	size: (managers: number, workers: number): string => `${units(managers, 'manager')}, ${units(workers, 'worker')}`,
	run: 'Run the drill',
	again: 'Run it again',
	stop: 'Stop',

	running: 'The drill is running',
	loading: 'Loading the simulation…',
	doing,
	step: (number: number, total: number, what: string): string => `Test ${Math.min(number, total)} of ${total}: ${what}`,
	trying: (round: number, ended: number, total: number): string =>
		`Now it's testing patches. Round ${round}: ${ended} of ${units(total, 'test')} done.`,
	notTried: 'You stopped it before it had tested its patches.',
	stopped: 'You stopped the drill',
	stoppedAfter: (tests: number): string =>
		tests === 0 ? 'No test had finished.' : `${units(tests, 'test')} had finished.`,
	refused: 'This stack is too large',
	failed: "The drill couldn't finish",
	ourFault: (why: string): string =>
		`That isn't your stack's fault. If you're online and it happens again, it's a bug in Swarmlab: ${why}`,
	outdated: "You've changed the file since this report. Run the drill again to see what that does.",

	counts: (errors: number, warnings: number): string =>
		`${errors === 0 ? 'no errors' : units(errors, 'error')} and ${warnings === 0 ? 'no warnings' : units(warnings, 'warning')}`,
	found: (counts: string): string => `The drill found ${counts}`,
	ran: (tests: number, managers: number, workers: number): string =>
		`It ran ${units(tests, 'test')} on copies of a swarm with ${units(managers, 'manager')} and ${units(workers, 'worker')}.`,
	restsOn: 'Assumed:',
	ignored: 'Warnings about keys that Swarm ignores',
	accepted: "Findings that you've accepted",
	reason: 'Your reason:',
	counted: (title: string, count: number): string => `${title} (${count})`,
	openReport: 'Open the report',
	close: 'Close',

	leaves: (patches: number, counts: string): string =>
		`${patches === 1 ? 'The patch below leaves' : `Together, the ${patches} patches below leave`} ${counts}.`,
	patch: (service: string): string => `A tested patch for \`${service}\`.`,
	sameWarning: (services: readonly string[]): string => `The same warning for ${services.join(', ')}`,
	asAbove: (types: readonly Remark['type'][]): string =>
		`As above: ${types.map((type) => ({ advice: 'advice', condition: 'what to check first', assumption: 'assumptions' })[type]).join(', ')}`,
	suggestion: 'Suggestion:',
	samePatch: (service: string): string => `The patch for \`${service}\` above helps here, too.`,
	apply: 'Apply',
	applyAll: 'Apply all',
	undo: 'Undo',
	undoAll: 'Undo all',
	ofPatch: (action: string, service: string): string => `${action} the patch for ${service}`,
	applied: 'Applied to your file.',
	editedSince: "You've edited this part of the file since. Run the drill again for a patch that fits.",
	notApplied: "The file couldn't be changed.",

	yourStack: 'Your stack',
	kinds,
	onBox: (level: string, kind: string): string => `${level}: ${kind}`,
	beforeAndAfter: 'The test before and after',
	before: 'Before',
	after: 'After',
	drawing: 'Replaying the test…',
	notDrawn: "This diagram couldn't be drawn.",

	tests: 'What the drill tested',
	sameFinding: 'If several tests ran into the same problem, it counts as one finding.',
	did: 'What we did',
	happened: 'What happened',
	visitors: 'Visitors',
	served: (served: number, failed: number): string => `Visitors: ${served} served, ${failed} failed`,
	warning: 'Warning:',
	line: (line: number): string => `Line ${line}`,
	lesson: (title: string): string => `Lesson: ${title}`,
	watch: 'Watch',
	watchThis: (test: string): string => `Watch: ${test}`,
	watching: (test: string): string => `Fire drill: ${test}.`,
	takeOver: 'Drag the timeline to any moment, or type a command to take over from there.',
	backToSwarm: 'Back to your swarm',
	back: 'Back to the report'
};

export type DrillPageTexts = typeof drillPage;
