import { defineConfig } from 'vitest/config';
import { nativeModules } from '../support/run/native-modules.ts';
import { LongestFirst } from '../support/run/slowest.ts';
import { IN_BROWSER, MAIN_PATHS } from './settings.ts';
import { byTier } from '../support/tiers.ts';

/** Test files that need both cores in a full run, and so run one at a time. */
const ALONE = ['play', 'every-step'].map((name) => `test/browser/lessons/${name}.test.ts`);

export default defineConfig({
	plugins: [nativeModules()],
	test: {
		sequence: { sequencer: LongestFirst },
		root: '.',
		...IN_BROWSER,
		projects: [
			{ test: { name: 'main', include: MAIN_PATHS, maxWorkers: 2, sequence: { groupOrder: 0 } } },
			{
				test: {
					name: 'others',
					include: ['test/browser/**/*.test.ts'],
					exclude: [...MAIN_PATHS, ...ALONE],
					// Pages often wait for timers, so two cores can handle three workers.
					maxWorkers: 3,
					sequence: { groupOrder: 1 }
				}
			},
			{
				test: { name: 'alone', include: ALONE, maxWorkers: byTier(2, 1), sequence: { groupOrder: 2 } }
			}
		]
	}
});
