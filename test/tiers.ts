// `.ci/run` and `npm run test:full` run the same test files. This decides how much of everything they try.

/** `npm run test:full` sets it. */
export const IS_FULL = process.env['FULL'] === '1';

/** How many seeds, or which sizes or browsers a test takes: on every commit, and in a full run. */
export const byTier = <T>(usual: T, full: T): T => (IS_FULL ? full : usual);

/** Except in a full run, slow tests that go through all lessons or scripts only take these. */
export const SAMPLES = {
	/** Lessons and incidents with wrong attempts, jumps, skipped steps, other seeds and earlier editions. */
	lessons: [
		'first-swarm',
		'deep-dive-backup',
		'deep-dive-services',
		'classic-swarm',
		'ship-stack',
		'incident-complaints-at-every-release',
		'incident-no-leader'
	],
	/** Lessons that the curious learner plays. */
	curious: ['first-swarm', 'deep-dive-backup', 'deep-dive-services', 'classic-swarm', 'ship-stack'],
	/** Lessons whose commands are run too early or mistyped, to find false ticks. */
	slipped: ['deep-dive-networks', 'quick-start-pitfalls'],
	/** Lessons in which the commands that they ask for are spelled differently. */
	respelled: ['ship-changes', 'ship-proxy', 'live-domain'],
	/** Lessons that Watch plays. */
	watched: ['first-swarm', 'deep-dive-lock', 'pi-swarm-mode'],
	/** Lessons that are played in the page, besides the Raspberry Pi lesson. */
	played: ['ship-changes'],
	/** Lessons that are read in every size. */
	read: ['deep-dive-scale'],
	/** Scripts that are compared with the real clients. core/docker also repeats what those have printed before. */
	client28: ['services.txt'],
	client29: ['new-in-29.txt', 'mistakes.txt']
};
