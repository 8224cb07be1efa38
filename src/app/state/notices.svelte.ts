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
