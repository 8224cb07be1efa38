import type { DrillPageTexts } from '../../../languages/en/drill-page.ts';
import type { DrillReportTexts } from '../../../core/drill/english/texts.ts';
import type { EditorTexts } from '../../../languages/en/editor.ts';
import { byLanguage, folderOf } from '../../../core/locale/languages.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';

export interface ReportTexts {
	drill: DrillReportTexts;
	drillPage: DrillPageTexts;
	editor: EditorTexts;
}

export const REPORT_TEXTS = byLanguage(
	(language) =>
		new Lazy(async () => {
			const parts = (await Promise.all([
				import(`../../../languages/${folderOf(language, 'drill.ts')}/drill.ts`),
				import(`../../../languages/${folderOf(language, 'drill-page.ts')}/drill-page.ts`),
				import(`../../../languages/${folderOf(language, 'editor.ts')}/editor.ts`)
			])) as Partial<ReportTexts>[];
			return Object.assign({}, ...parts) as ReportTexts;
		})
);
