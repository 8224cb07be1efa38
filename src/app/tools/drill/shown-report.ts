import type { Source } from '../../../core/drill/input.ts';
import type { Report, Run } from '../../../core/drill/report.ts';
import type { ReportTexts } from './texts.ts';

/** A fire drill report, with the actions provided by the page or dialog that displays it. */
export interface ShownReport {
	report: Report;
	/** The stack file as it was tested. `text` is its current content. */
	source: Source;
	text: string;
	isRunning: boolean;
	texts: ReportTexts;
	/** Shows a line in the editor. The line number refers to the current `text`. */
	showLine(line: number): void;
	write(text: string): void;
	watch: ((run: Run) => void) | undefined;
}
