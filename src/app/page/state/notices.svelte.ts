import type { Settings } from '../settings/settings.svelte.ts';
import { storage } from '../../work/storage/storage.ts';

export interface Note {
	tone: 'plain' | 'bad';
	title: string;
	text: string;
	/** It disappears when the learner leaves the step. */
	isAboutStep?: boolean;
	/** What the reader can do about it. */
	action?: { text: string; run: () => void };
}

/** The sentence above the page, until it's dismissed. */
export class Notices {
	note = $state.raw<Note | undefined>();
	private isRefusalTold = false;

	constructor(private readonly settings: Pick<Settings, 't'>) {}

	say(title: string, isAboutStep = false): void {
		this.note = { tone: 'plain', title, text: '', isAboutStep };
	}

	leaveStep(): void {
		if (this.note?.isAboutStep) this.note = undefined;
	}

	/** Says once that the browser refuses to store something. */
	noticeRefusal(): void {
		const { refusal } = storage;
		const { t } = this.settings;
		if (!refusal || this.isRefusalTold) return;
		this.isRefusalTold = true;
		this.say(refusal === 'full' ? t.storageFull : t.storageRefused);
	}
}
