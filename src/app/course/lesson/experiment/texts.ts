import type { ExperimentTexts } from '../../../../languages/en/experiment.ts';
import { byLanguage, folderOf } from '../../../../core/locale/languages.ts';

const FILES = import.meta.glob<ExperimentTexts>('../../../../languages/*/experiment.ts', {
	eager: true,
	import: 'experiment'
});

export const EXPERIMENT_TEXTS = byLanguage(
	(language) => FILES[`../../../../languages/${folderOf(language, 'experiment.ts')}/experiment.ts`]!
);
