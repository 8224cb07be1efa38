import { byLanguage, folderOf } from '../../../core/locale/languages.ts';
import type { DiagnosisTexts } from '../../../languages/en/diagnosis.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';

export const DIAGNOSIS_TEXTS = byLanguage(
	(language) =>
		new Lazy(
			() =>
				import(`../../../languages/${folderOf(language, 'diagnosis.ts')}/diagnosis.ts`) as Promise<{
					diagnosis: DiagnosisTexts;
				}>
		)
);
