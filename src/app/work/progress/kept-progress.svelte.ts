import { parsed, storage, type PageStorage } from '../storage/storage.ts';
import {
	isProgress,
	mergeProgress,
	withAnswersByPrediction,
	withFirstAnswers,
	withNewNames,
	type Progress
} from '../../../classroom/progress/progress.ts';

/** The progress of every lesson, as this browser keeps it. */
export class KeptProgress {
	/** Grows when a file or another tab has changed what's stored. */
	private changes = $state(0);
	/** The answers that this tab has given to `keep`, as JSON, by lesson and key. */
	private readonly answered = new Map<string, string>();

	/**
	 * @param lessons their IDs; nothing is kept or taken of others
	 * @param stepsOf the steps of a lesson, with their earlier names, if they're known
	 */
	constructor(
		private readonly lessons: readonly string[],
		private readonly stepsOf: (lesson: string) => readonly { id: string; was?: readonly string[] }[],
		private readonly store: PageStorage = storage
	) {}

	of(lesson: string): Progress | undefined {
		const progress = parsed(this.store.read(`progress.${lesson}`), isProgress);
		return progress && withNewNames(withAnswersByPrediction(progress), this.stepsOf(lesson));
	}

	/** By lesson; lessons that were never begun are not there. */
	all(): Record<string, Progress> {
		void this.changes;
		const entries = this.lessons.map((lesson) => [lesson, this.of(lesson)] as const);
		return Object.fromEntries(entries.filter((entry): entry is [string, Progress] => entry[1] !== undefined));
	}

	/** Adds to what's stored, by this tab or another. What's new was reached just now. @returns everything that's known then */
	keep(lesson: string, progress: Progress): Progress {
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

	/** An answer is only stored once. Otherwise, a tab that's just open would keep replacing the later answer of another one. */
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

	/** The solution of a step was seen outside its lesson. @param first ID of the lesson's first step */
	noteSolution(lesson: string, step: string, first: string): void {
		this.add(lesson, { step: this.of(lesson)?.step ?? first, done: [], assisted: [step], answers: {} });
		this.refresh();
	}

	/** Another tab has stored something. */
	refresh(): void {
		this.changes++;
	}

	/** The learner starts these steps again: their questions are open. */
	forgetAnswers(lesson: string, steps: readonly string[]): void {
		this.answered.clear();
		const progress = this.of(lesson);
		if (!progress) return;
		const answers = Object.entries(progress.answers).filter(([key]) => !steps.includes(key.replace(/\/.*/, '')));
		this.write(lesson, withFirstAnswers(progress, { ...progress, answers: Object.fromEntries(answers) }));
	}

	/**
	 * Takes over the progress of another browser; what was reached here stays reached.
	 * @returns IDs of the lessons that it knows
	 */
	takeAll(read: Readonly<Record<string, Progress>>): string[] {
		const known = Object.entries(read).filter(([lesson]) => this.lessons.includes(lesson));
		for (const [lesson, progress] of known) this.add(lesson, progress);
		this.refresh();
		return known.map(([lesson]) => lesson);
	}
}
