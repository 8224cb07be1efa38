import { defineConfig } from 'vitest/config';
import { nativeModules } from '../native-modules.ts';
import { REPORTING } from '../run-log.ts';
import { LongestFirst } from '../slowest.ts';
import { IN_BROWSER, MAIN_PATHS } from './settings.ts';
import { byTier } from '../tiers.ts';

/** In a full run, each of these uses both processors by itself. */
const ALONE = ['play', 'every-step'].map((name) => `test/browser/lessons/${name}.test.ts`);

export default defineConfig({
	plugins: [nativeModules()],
	test: {
		...REPORTING,
		sequence: { sequencer: LongestFirst },
		root: '.',
		...IN_BROWSER,
		projects: [
			{ extends: true, test: { name: 'main', include: MAIN_PATHS, maxWorkers: 2, sequence: { groupOrder: 0 } } },
			{
				extends: true,
				test: {
					name: 'others',
					include: ['test/browser/**/*.test.ts'],
					exclude: [...MAIN_PATHS, ...ALONE],
					// Pages often wait for a clock, so two cores carry three.
					maxWorkers: 3,
					sequence: { groupOrder: 1 }
				}
			},
			{
				extends: true,
				test: { name: 'alone', include: ALONE, maxWorkers: byTier(2, 1), sequence: { groupOrder: 2 } }
			}
		]
	}
});
