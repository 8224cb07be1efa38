import { reportHtml } from '../../../../common/test-report.ts';
import type { ReportTexts, TestReport } from '../../../../core/lesson/report/test-report.ts';
import { byLanguage, folderOf, type Language } from '../../../../core/locale/languages.ts';
import { Lazy } from '../../../ui/loading/lazy.svelte.ts';
import { OBSERVATION_TEXTS } from '../goals/texts.ts';

const REPORT_TEXTS = byLanguage(
	(language) =>
		new Lazy(
			() =>
				import(`../../../../languages/${folderOf(language, 'test-report.ts')}/test-report.ts`) as Promise<{
					testReport: ReportTexts;
				}>
		)
);

/** Returns what a failed test did and saw, and then the lesson's note, as HTML. The first call loads the texts. */
export const reportIn = (language: Language, report: TestReport | undefined, note: string): string =>
	reportHtml(report, note, {
		testReport: REPORT_TEXTS[language].current?.testReport,
		observations: OBSERVATION_TEXTS[language].current?.observations
	});

/** Returns true once `reportIn` has all its texts. The first call loads them. */
export const isReportLoaded = (language: Language): boolean =>
	[REPORT_TEXTS[language].current, OBSERVATION_TEXTS[language].current].every(Boolean);
