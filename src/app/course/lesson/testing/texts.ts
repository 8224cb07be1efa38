import type { TestingTexts } from '../../../../languages/en/testing.ts';
import type { TrialTexts } from '../../../../core/lesson/report/trial.ts';
import { byLanguage, folderOf } from '../../../../core/locale/languages.ts';
import { Lazy } from '../../../ui/loading/lazy.svelte.ts';

export const TESTING_TEXTS = byLanguage(
	(language) =>
		new Lazy(
			() =>
				import(`../../../../languages/${folderOf(language, 'testing.ts')}/testing.ts`) as Promise<{
					testing: TestingTexts;
				}>
		)
);

export const TRIAL_TEXTS = byLanguage(
	(language) =>
		new Lazy(
			() =>
				import(`../../../../languages/${folderOf(language, 'trials.ts')}/trials.ts`) as Promise<{ trials: TrialTexts }>
		)
);
