import type { ErrorEntry } from '../../../core/lesson/errors/entry.ts';
import { ErrorMatcher } from '../../../core/lesson/errors/matcher.ts';
import type { ErrorTexts } from '../../../languages/en/errors.ts';
import { byLanguage } from '../../../core/locale/languages.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';
import { loadData } from '../site-index.ts';
import { errorsFile } from './addresses.ts';

export interface ErrorData {
	entries: ErrorEntry[];
	words: ErrorTexts;
}

export const ERRORS = byLanguage(
	(language) =>
		new Lazy(async () => {
			const data = await loadData<ErrorData>(errorsFile(language));
			return { ...data, matcher: new ErrorMatcher(data.entries) };
		})
);
