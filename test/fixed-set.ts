// What `.ci/run` runs after `npm test`, the same on every commit. GitHub runs the rest.

/** `npm run test:full -- --fixed` sets it. */
export const IS_FIXED_SET = process.env['FIXED_SET'] === '1';

const filesIn = (folder: string, names: readonly string[]): string[] =>
	names.map((name) => `${folder}/${name}.test.ts`);

/** The fixed set has every test file but these. */
export const LEFT_TO_GITHUB = [
	...filesIn('test', [
		'app/simulation/worker/standby.long',
		'app/work/storage/reload.long',
		'cli/global-install.long',
		'core/limits/oversized.long',
		'core/world/scale.long',
		'harness/capped.long'
	]),
	...filesIn('test/browser', [
		'authoring',
		'breaking',
		'calm',
		'cheat-sheet',
		'class',
		'cluster-views',
		'commands',
		'connect',
		'contents',
		'databases',
		'determinism',
		'early-terminal',
		'embed',
		'everyone',
		'experiment',
		'fault-menu',
		'fingers',
		'from-elsewhere',
		'from-post',
		'going-back',
		'hand-in',
		'home',
		'large-cluster',
		'layout',
		'marks',
		'messages',
		'moved-lessons',
		'networks',
		'new-language',
		'one-worker',
		'own-lessons',
		'page',
		'promises',
		'recording',
		'sandbox',
		'save-as',
		'scorm',
		'share',
		'short-tasks',
		'stopped',
		'time',
		'time-machine',
		'web',
		'wide-table',
		'widths'
	])
];

/** For the `exclude` of each project: Vitest doesn't pass `--exclude` on to projects. */
export const LEFT_OUT = IS_FIXED_SET ? LEFT_TO_GITHUB : [];

/** In the fixed set, slow tests that go through all lessons or scripts only take these. */
export const SAMPLES = {
	lessons: {
		of: 'lessons and incidents with wrong attempts, jumps, typos, skipped steps, other seeds, earlier editions and the like',
		names: [
			'first-swarm',
			'deep-dive-backup',
			'deep-dive-services',
			'classic-swarm',
			'ship-stack',
			'incident-complaints-at-every-release',
			'incident-no-leader'
		]
	},
	played: { of: 'lessons played in the page', names: ['first-swarm', 'ship-changes'] },
	read: { of: 'lessons read in every size', names: ['deep-dive-scale', 'ship-drill'] },
	scripts: { of: 'scripts compared with the client 29', names: ['new-in-29.txt', 'services.txt'] }
};
