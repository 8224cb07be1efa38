import type { Settings } from '../settings/settings.svelte.ts';
import { storage } from '../../work/storage/storage.ts';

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
	private isStorageErrorShown = false;

	constructor(private readonly settings: Pick<Settings, 't'>) {}

	show(title: string, isAboutStep = false): void {
		this.note = { tone: 'plain', title, text: '', isAboutStep };
	}

	leaveStep(): void {
		if (this.note?.isAboutStep) this.note = undefined;
	}

	/** Shows a notice if the browser's storage is full or blocked, at most once per page load. */
	reportStorageError(): void {
		const { refusal } = storage;
		const { t } = this.settings;
		if (!refusal || this.isStorageErrorShown) return;
		this.isStorageErrorShown = true;
		this.show(refusal === 'full' ? t.storageFull : t.storageRefused);
	}
}
