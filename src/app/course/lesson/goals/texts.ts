import type { observations } from '../../../../languages/en/observations.ts';
import { byLanguage, folderOf } from '../../../../core/locale/languages.ts';
import { Lazy } from '../../../ui/loading/lazy.svelte.ts';

export const OBSERVATION_TEXTS = byLanguage(
	(language) =>
		new Lazy(
			() =>
				import(`../../../../languages/${folderOf(language, 'observations.ts')}/observations.ts`) as Promise<{
					observations: typeof observations;
				}>
		)
);
