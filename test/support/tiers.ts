// `.ci/run` and `npm run test:full` run the same test files. This module sets how many cases each of them covers.

/** True under `npm run test:full`. */
export const IS_FULL = process.env['FULL'] === '1';

/** Picks a test's seeds, sizes or browsers: `full` in a full run, and `usual` otherwise. */
export const byTier = <T>(usual: T, full: T): T => (IS_FULL ? full : usual);

/** The lessons and scripts that slow tests use by default. A full run uses all of them. */
export const SAMPLES = {
	/** Lessons and incidents to test with detours, jumps, skipped steps, other seeds and earlier editions. */
	lessons: ['first-swarm', 'deep-dive-backup', 'incident-no-leader'],
	/** Lessons whose steps are broken on purpose, to test the diagnosis. */
	broken: ['first-swarm', 'deep-dive-logs'],
	/** Lessons to test with the wrong turns in lessons/wrong-turns.txt. */
	attempted: ['deep-dive-backup', 'deep-dive-services', 'classic-swarm', 'ship-stack'],
	/** Lessons and incidents to play as earlier versions wrote them. */
	archived: [
		'first-swarm',
		'deep-dive-backup',
		'deep-dive-services',
		'classic-swarm',
		'ship-stack',
		'incident-complaints-at-every-release',
		'incident-no-leader'
	],
	/** Lessons whose diagrams are compared with Docker's output. */
	drawn: ['first-swarm', 'classic-swarm'],
	/** Lessons whose commands are run too early or mistyped, to find goals that pass when they shouldn't. */
	slipped: ['quick-start-pitfalls'],
	/** Lessons to test with alternative spellings of their commands. */
	respelled: ['ship-changes', 'ship-proxy', 'live-domain'],
	/** Lessons whose films are checked. */
	watched: ['first-swarm', 'swarm-mesh', 'deep-dive-managers', 'classic-swarm', 'ship-stack', 'ship-changes'],
	/** Lessons to play in a browser. The Raspberry Pi lesson has its own browser test. */
	played: ['ship-changes'],
	/** Lessons whose layout is checked on a laptop and a phone. */
	read: ['deep-dive-scale'],
	/** Conformance scripts to run with the real Docker clients 28 and 29, whose output ours must match. */
	client28: ['services.txt'],
	client29: ['new-in-29.txt', 'mistakes.txt']
};
