interface NoticeAction {
	text: string;
	run: () => void;
}

export interface Notice {
	tone: 'plain' | 'bad';
	title: string;
	text: string;
	/** True if the notice is dismissed when the learner leaves the step. */
	isAboutStep?: boolean;
	/** An optional button to show in the notice. */
	action?: NoticeAction;
	/** A button to show after the first. */
	secondAction?: NoticeAction;
	/** Called if the learner closes the notice. */
	onDismiss?: () => void;
}

/** Holds the notice that is shown at the top of the page. */
export class Notices {
	note = $state.raw<Notice | undefined>();

	show(title: string, isAboutStep = false): void {
		this.note = { tone: 'plain', title, text: '', isAboutStep };
	}

	dismiss(): void {
		this.note?.onDismiss?.();
		this.note = undefined;
	}

	leaveStep(): void {
		if (this.note?.isAboutStep) this.note = undefined;
	}
}
