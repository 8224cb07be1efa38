import type { ExperimentTexts } from '../../../../languages/en/experiment.ts';
import { byLanguage } from '../../../../core/locale/languages.ts';

const FILES = import.meta.glob<ExperimentTexts>('../../../../languages/*/experiment.ts', {
	eager: true,
	import: 'experiment'
});

export const EXPERIMENT_TEXTS = byLanguage((language) => FILES[`../../../../languages/${language}/experiment.ts`]!);
