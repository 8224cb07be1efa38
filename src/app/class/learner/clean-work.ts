import { packAttempt, unpackAttempts, type SavedAttempt } from '../../../classroom/progress/attempts.ts';
import type { CleanedWork, Work } from '../../../core/cleaning/clean-attempts.ts';
import { editionName } from '../../../core/grading/edition.ts';
import type { Language } from '../../../core/locale/languages.ts';
import { useTool } from '../../simulation/worker-client/client.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { showConfirmDialog } from '../../ui/widgets/confirm-dialog.ts';
import { Agreement } from '../../work/cleaning/agreement.ts';
import { CLEANING_TEXTS } from '../../work/cleaning/texts.ts';
import { loadEditions } from '../grading/editions.ts';

/** A learner's saved attempts at one lesson of an assignment. */
export interface SavedWork {
	id: string;
	seed: number;
	attempts: SavedAttempt[];
}

const agreements = new Map<string | undefined, Agreement>();

/** Returns what the learner has decided about the values that go to their teacher. */
export function agreementOf({ course }: Pick<AppState, 'course'>): Agreement {
	const id = course.learner?.id;
	if (!agreements.has(id)) agreements.set(id, new Agreement());
	return agreements.get(id)!;
}

/** The last result. A hand-in that hasn't arrived is sent again, and needn't be replayed each time. */
let last: { key: string; cleaned: CleanedWork } | undefined;

/**
 * Replaces the learner's passwords in their attempts. It asks if that changes a result, or if it fails.
 * @returns the attempts by lesson ID, or undefined if the learner would rather not hand them in
 */
export async function cleanWork(
	app: AppState,
	saved: readonly SavedWork[]
): Promise<Record<string, SavedAttempt[]> | undefined> {
	const { language } = app.settings;
	const byLesson = (attempts: readonly SavedAttempt[][]): Record<string, SavedAttempt[]> =>
		Object.fromEntries(saved.map(({ id }, i) => [id, attempts[i]!]));
	if (saved.length === 0) return {};
	const clean = async (kept: readonly string[]): Promise<CleanedWork> => {
		const key = JSON.stringify([saved, kept]);
		if (last?.key === key) return last.cleaned;
		const cleaned = await useTool('cleanWork', await Promise.all(saved.map((one) => workOf(app, one))), kept);
		last = { key, cleaned };
		return cleaned;
	};
	try {
		const cleaned = await agreementOf(app).obtain(clean, 'work', language);
		return cleaned && byLesson(cleaned.attempts.map((attempts) => attempts.map(packAttempt)));
	} catch (error) {
		return (await acceptsUnchecked(error, language)) ? byLesson(saved.map(({ attempts }) => attempts)) : undefined;
	}
}

/** Asks the learner what to do after cleaning has failed, so that our bug can't keep their work from their teacher. */
export function acceptsUnchecked(error: unknown, language: Language): Promise<boolean> {
	console.error(error);
	return showConfirmDialog(CLEANING_TEXTS[language].failed);
}

async function workOf({ course, settings }: AppState, { id, seed, attempts: saved }: SavedWork): Promise<Work> {
	const lesson = await course.loadAsWritten(id, settings.lessonLanguage);
	const attempts = unpackAttempts(saved);
	if (!lesson || !attempts) throw new Error(`the work on ${id} can't be read`);
	const isCurrent = attempts.every(({ edition, done }) => done.length === 0 || edition === editionName(lesson));
	return { lesson, seed, attempts, editions: isCurrent ? [] : await loadEditions(id) };
}
