import type { StepFileTexts } from '../../../../languages/en/step-files.ts';
import { byLanguage, folderOf } from '../../../../core/locale/languages.ts';

const FILES = import.meta.glob<StepFileTexts>('../../../../languages/*/step-files.ts', {
	eager: true,
	import: 'stepFiles'
});

export const FILE_TEXTS = byLanguage(
	(language) => FILES[`../../../../languages/${folderOf(language, 'step-files.ts')}/step-files.ts`]!
);
