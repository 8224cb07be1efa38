import { byLanguage, folderOf } from '../../../core/locale/languages.ts';
import type { ProjectorTexts } from '../../../languages/en/class/projector.ts';

const FILES = import.meta.glob<ProjectorTexts>('../../../languages/*/class/projector.ts', {
	eager: true,
	import: 'projector'
});

export const PROJECTOR_TEXTS = byLanguage(
	(language) => FILES[`../../../languages/${folderOf(language, 'class/projector.ts')}/class/projector.ts`]!
);
