import { download } from '../browser/download.ts';
import type { Signature } from '../progress/progress-file.ts';
import type { AppState } from '../state/app-state.svelte.ts';
import { signedFile } from '../progress/checksum.ts';
import { classOf } from '../progress/learner.ts';

/** Whose progress it is, and when. */
export function signatureOf({ course: { learner } }: Pick<AppState, 'course'>): Signature {
	const className = classOf(learner)?.name;
	return {
		...(learner && { learner: { id: learner.id, name: learner.name } }),
		...(className && { class: className }),
		saved: new Date().toISOString()
	};
}

export function saveProgress(app: AppState): void {
	const signature = signatureOf(app);
	// What no system allows in a file's name.
	const name = (signature.learner?.name ?? '').replace(/[\\/:*?"<>|\s.]+/g, '-');
	const file = app.settings.t.contents.progressFile.replace(/(?=\.\w+$)/, name && `-${name}`);
	download(signedFile(app.saving.allProgress.all(), signature), file);
}
