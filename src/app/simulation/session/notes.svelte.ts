import type { Measurement } from '../../../core/lesson/experiment/experiment.ts';
import type { Answer } from '../../../classroom/progress/progress.ts';

/** What an experiment has measured so far. */
export interface Measured {
	parameter: number;
	readings: readonly Measurement[];
}

/** The fields that are saved, and restored after a reload. */
const SAVED_FIELDS = [
	'answers',
	'shrunk',
	'measured',
	'experiments',
	'hints',
	'lines',
	'clicks',
	'entered',
	'diagnosis',
	'practice',
	'played',
	'skipped'
] as const;
export type SavedNotes = Pick<LessonNotes, (typeof SAVED_FIELDS)[number] | 'scroll'>;

/** Returns the key under which `hints` and `lines` record a step's "Compare with a solution". */
export const comparisonKey = (step: string): string => `${step}/compare`;

/** The learner's activity in a lesson that isn't part of the simulation, such as answers and opened hints. */
export class LessonNotes {
	/** The learner's answers, keyed by `answerKey`. */
	answers = $state<Record<string, Answer>>({});
	/**
	 * The finished cards and questions that take one line, keyed by "step ID/block index". False for one that the learner
	 * has opened again, which then stays open.
	 */
	shrunk = $state<Record<string, boolean>>({});
	/** The IDs of the steps whose experiment has been completed. */
	measured = $state<Record<string, true>>({});
	/** Experiment results, keyed by step ID and measurement, such as 'quorum/agreement'. */
	experiments = $state.raw<Readonly<Record<string, Measured>>>({});
	/** The number of hints opened, by step ID. A step's `comparisonKey` is 1 while its comparison is open, and 0 once that's closed. */
	hints = $state<Record<string, number>>({});
	/** The number of solution lines revealed, by step ID. A step's `comparisonKey` is 1 once the values are shown. Either marks the step as assisted. */
	lines = $state<Record<string, number>>({});
	/** The lesson commands that the learner has clicked (see step-run.ts). */
	clicks = $state<Record<string, string>>({});
	/**
	 * Whether the commands of a "Your turn" block are revealed, keyed by "step ID/block index". This doesn't count as
	 * help, and isn't saved.
	 */
	revealed = $state<Record<string, boolean>>({});
	/**
	 * The lesson command that has been typed into a terminal but not run yet. `after` is the number of commands that had
	 * run before it. `isSent` is true if Enter has been sent, too.
	 */
	typed = $state<{ key: string; machine: string; after: number; isSent: boolean } | undefined>();
	/** For each busy terminal, the first command that was clicked meanwhile. It's typed once the terminal is free. */
	queued = $state<Record<string, string>>({});
	/** The virtual time at which each step was first entered, by step ID. */
	entered = $state<Record<string, number>>({});
	/** The IDs of the steps that were autoplayed. The learner gets no credit for their goals. */
	played = $state<Record<string, true>>({});
	/** The subset of `played` that the learner chose to skip. */
	skipped = $state<Record<string, true>>({});
	/** The index of the cause that the learner chose for an incident, by step ID, or -1 if they skipped the question. */
	diagnosis = $state<Record<string, number | 'asked'>>({});
	/** When this practice session began, in milliseconds since 1970. Empty in other sessions. */
	practice = $state<{ since?: number }>({});
	/** Called after a change that needs to be saved. */
	onChange: () => void = () => {};
	/** How far the step was scrolled, in pixels. */
	scroll = 0;

	/** Restores answers from saved progress, as if they were given at the start of this session. */
	restoreAnswers(answers: Readonly<Record<string, Pick<Answer, 'choice' | 'sure'>>>): void {
		this.answers = Object.fromEntries(Object.entries(answers).map(([key, answer]) => [key, { ...answer, at: 0 }]));
	}

	saveExperiment(key: string, measured: Measured): void {
		this.experiments = { ...this.experiments, [key]: measured };
		this.onChange();
	}

	/** Returns the notes as plain data for saving. */
	serialize(): SavedNotes {
		const notes = Object.fromEntries(SAVED_FIELDS.map((key) => [key, $state.snapshot(this[key])]));
		return { ...notes, scroll: this.scroll } as SavedNotes;
	}

	deserialize(saved: Partial<SavedNotes>): void {
		this.clear();
		for (const key of SAVED_FIELDS) if (saved[key]) Object.assign(this, { [key]: saved[key] });
		this.scroll = saved.scroll ?? 0;
	}

	/** Clears everything. Call this when the lesson changes, because step IDs are only unique within a lesson. */
	clear(): void {
		for (const key of SAVED_FIELDS) Object.assign(this, { [key]: {} });
		this.typed = undefined;
		this.queued = {};
		this.revealed = {};
		this.scroll = 0;
	}

	/** Discards the clicks that were made once `from` commands had run. */
	dropClicks(from: number): void {
		const before = Object.entries(this.clicks).filter(([key]) => Number(key.split(' ')[1]) < from);
		this.clicks = Object.fromEntries(before);
		this.typed = undefined;
	}

	isAssisted(step: string): boolean {
		return (this.lines[step] ?? 0) > 0 || comparisonKey(step) in this.lines;
	}

	isHinted(step: string): boolean {
		return (this.hints[step] ?? 0) > 0 || comparisonKey(step) in this.hints;
	}

	/** Resets one step, so that it can be done again. */
	resetStep(step: string): void {
		for (const notes of [this.hints, this.entered, this.measured, this.diagnosis, this.played, this.skipped])
			delete notes[step];
		for (const notes of [this.answers, this.shrunk, this.hints])
			for (const key of Object.keys(notes)) if (key.startsWith(`${step}/`)) delete notes[key];
		const others = Object.entries(this.experiments).filter(([key]) => !key.startsWith(`${step}/`));
		this.experiments = Object.fromEntries(others);
		// Clicks are keyed by command count, which starts from 0 again when the cluster restarts.
		this.clicks = {};
		this.typed = undefined;
	}
}
