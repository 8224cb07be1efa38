import { createSubscriber } from 'svelte/reactivity';
import type { StepIds } from '../../../core/lesson/step-ids.ts';
import { parseStored, storage, type PageStorage } from '../storage.ts';
import {
	isProgress,
	mergeProgress,
	withAnswersByPrediction,
	withFirstAnswers,
	withCurrentStepIds,
	type Progress
} from '../../../classroom/progress/progress.ts';

/** Reads and writes each lesson's progress in the browser's storage. */
export class ProgressStore {
	private updateReaders: (() => void) | undefined;
	/** Makes the caller rerun when an import or another tab changes the stored progress. */
	private readonly subscribe = createSubscriber((update) => {
		this.updateReaders = update;
	});
	/** The answers that this tab has already saved, as JSON, keyed by lesson and answer key. */
	private readonly answered = new Map<string, string>();

	/**
	 * @param lessons the IDs of the site's lessons. Other lessons are neither listed nor imported.
	 * @param stepsOf returns a lesson's steps with their former IDs, if known
	 */
	constructor(
		private readonly lessons: readonly string[],
		private readonly stepsOf: (lesson: string) => readonly StepIds[],
		private readonly store: PageStorage = storage
	) {}

	of(lesson: string): Progress | undefined {
		const progress = parseStored(this.store.read(`progress.${lesson}`), isProgress);
		return progress && withCurrentStepIds(withAnswersByPrediction(progress), this.stepsOf(lesson));
	}

	/** Returns the progress of every lesson that has been started, by lesson ID. */
	all(): Record<string, Progress> {
		this.subscribe();
		const entries = this.lessons.map((lesson) => [lesson, this.of(lesson)] as const);
		return Object.fromEntries(entries.filter((entry): entry is [string, Progress] => entry[1] !== undefined));
	}

	/**
	 * Merges `progress` into the stored progress, and timestamps newly completed steps.
	 * @returns the merged progress
	 */
	save(lesson: string, progress: Progress): Progress {
		const before = this.of(lesson);
		const now = Date.now();
		const reached = progress.done.filter((step) => !before?.done.includes(step)).map((step) => [step, now]);
		const answers = Object.entries(progress.answers).filter(([key, answer]) => this.isNew(`${lesson} ${key}`, answer));
		return this.add(lesson, {
			...progress,
			answers: Object.fromEntries(answers),
			...(reached.length > 0 && { reached: Object.fromEntries(reached) })
		});
	}

	/**
	 * Returns true if this tab hasn't saved this answer yet. Saving it again could overwrite a newer answer from another
	 * tab.
	 */
	private isNew(key: string, answer: Progress['answers'][string]): boolean {
		const before = this.answered.get(key);
		this.answered.set(key, JSON.stringify(answer));
		return before !== this.answered.get(key);
	}

	private add(lesson: string, progress: Progress): Progress {
		const before = this.of(lesson);
		const merged = withFirstAnswers(before, mergeProgress(before, progress));
		this.write(lesson, merged);
		return merged;
	}

	private write(lesson: string, progress: Progress): void {
		this.store.write(`progress.${lesson}`, JSON.stringify(progress));
	}

	/**
	 * Records that the learner has seen a step's solution outside its lesson.
	 * @param first the ID of the lesson's first step
	 */
	markSolutionSeen(lesson: string, step: string, first: string): void {
		this.add(lesson, { step: this.of(lesson)?.step ?? first, done: [], assisted: [step], answers: {} });
		this.refresh();
	}

	/** Notifies reactive readers that the stored progress has changed. */
	refresh(): void {
		this.updateReaders?.();
	}

	/** Deletes the answers in `steps`, so that the learner can answer again. */
	clearAnswers(lesson: string, steps: readonly string[]): void {
		this.answered.clear();
		const progress = this.of(lesson);
		if (!progress) return;
		const answers = Object.entries(progress.answers).filter(([key]) => !steps.includes(key.replace(/\/.*/, '')));
		this.write(lesson, withFirstAnswers(progress, { ...progress, answers: Object.fromEntries(answers) }));
	}

	/**
	 * Merges progress from another browser, without losing completed steps.
	 * @returns the IDs of the imported lessons
	 */
	importAll(read: Readonly<Record<string, Progress>>): string[] {
		const known = Object.entries(read).filter(([lesson]) => this.lessons.includes(lesson));
		for (const [lesson, progress] of known) this.add(lesson, progress);
		this.refresh();
		return known.map(([lesson]) => lesson);
	}
}
