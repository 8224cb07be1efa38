import type { TestingWords } from '../../../../languages/en/testing.ts';
import { byLanguage } from '../../../../core/locale/languages.ts';
import { Late } from '../../../ui/loading/late.svelte.ts';

export const TESTING_WORDS = byLanguage(
	(language) =>
		new Late(() => import(`../../../../languages/${language}/testing.ts`) as Promise<{ testing: TestingWords }>)
);
