import type { Source } from '../../../core/drill/order.ts';
import type { Report, Run } from '../../../core/drill/report.ts';
import type { Words } from './words.ts';

/** A report, and what its place lets readers do with it: the drill's page, or a dialog over a terminal. */
export interface ShownReport {
	report: Report;
	/** The file that was drilled, and its text now. */
	source: Source;
	text: string;
	isRunning: boolean;
	words: Words;
	/** @param line of `text` */
	showLine(line: number): void;
	write(text: string): void;
	watch: ((run: Run) => void) | undefined;
}
