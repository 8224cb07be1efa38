import { shortPath } from '../../core/lesson/files/file-names.ts';
import type { FileLocation } from '../../core/world/file-inputs.ts';

/** Says where the copies of the learner's files are, or returns '' if there are none. */
export const copiesText = (copies: readonly FileLocation[], say: (names: string[]) => string): string =>
	copies.length > 0 ? say(copies.map(({ path }) => shortPath(path))) : '';

export interface Notice {
	tone: 'plain' | 'bad';
	title: string;
	text: string;
	/** True if the notice is dismissed when the learner leaves the step. */
	isAboutStep?: boolean;
	/** An optional button to show in the notice. */
	action?: { text: string; run: () => void };
}

/** Holds the notice that is shown at the top of the page. */
export class Notices {
	note = $state.raw<Notice | undefined>();

	show(title: string, isAboutStep = false): void {
		this.note = { tone: 'plain', title, text: '', isAboutStep };
	}

	leaveStep(): void {
		if (this.note?.isAboutStep) this.note = undefined;
	}
}
