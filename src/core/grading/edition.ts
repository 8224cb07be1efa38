import type { Incident } from '../lesson/incident/incident.ts';
import { originalLesson } from '../lesson/incident/variant.ts';
import {
	checksOf,
	predictionsOf,
	solutionOf,
	type Action,
	type Block,
	type Check,
	type Invariant,
	type Lesson,
	type Prediction,
	type Step
} from '../lesson/lesson-types.ts';
import { sha256Hex } from '../formats/sha256.ts';
import { escapeText } from '../formats/html.ts';

/**
 * The parts of a lesson that affect grading, without text and diagrams. Editions are stored in `lessons/editions`,
 * so a change to this format needs a new `version` and a migration.
 */
export interface Edition extends Pick<Lesson, 'format' | 'era' | 'cluster' | 'missingImages' | 'goalFiles'> {
	fixedSeed?: number;
	steps: EditionStep[];
	/** The project's word variants, and the seed that selects the original words. */
	project?: { variants: string[][]; seed: number };
	incident?: Pick<Incident, 'variants' | 'history'> & {
		causes: { step: EditionStep; history: Action[]; turn: number }[];
	};
}

interface EditionStep extends Pick<Step, 'id' | 'visitors'> {
	/** The step's goals. `withinMs` is only set in incidents and in steps with tests. */
	goals: (Pick<Check, 'that' | 'while' | 'holds' | 'follows' | 'test' | 'alone' | 'keep'> & { withinMs?: number })[];
	/** The step's invariants. Editions of version 1 have none. */
	always?: Pick<Invariant, 'name' | 'that' | 'site'>[];
	/** The solution's commands, used to detect steps that were played automatically. */
	commands: Action[];
	/**
	 * Predictions that are resolved after a delay. They affect grading, because the goals are checked again after the
	 * delay.
	 */
	waits?: Pick<Prediction, 'reveal' | 'afterMs'>[];
}

/** An archived lesson edition that learners may have used. */
export interface ArchivedEdition {
	/**
	 * The lowest version that can represent the edition. Version 2 adds invariants, and 3 adds `follows`. Each is a subset
	 * of the next, so all are read alike.
	 */
	version: 1 | 2 | 3;
	name: string;
	/** Set on the edition that shipped with 0.3.0, because attempts from that release don't record their edition. */
	release?: '0.3.0';
	edition: Edition;
}

export function editionOf(lesson: Lesson): Edition {
	const { format, era, cluster, missingImages, goalFiles, seed, seedFixed, steps, incident, project } =
		originalLesson(lesson);
	return {
		format,
		era,
		cluster,
		...(missingImages && { missingImages }),
		...(goalFiles && { goalFiles }),
		...(seedFixed && { fixedSeed: seed }),
		steps: steps.map((step) => editionStep(step, incident !== undefined)),
		...(project && { project: { variants: project.variants, seed } }),
		...(incident && {
			incident: {
				variants: incident.variants,
				history: incident.history,
				causes: incident.causes.map(({ step, history, turn }) => ({ step: editionStep(step, true), history, turn }))
			}
		})
	};
}

function editionStep(step: Step, isIncident: boolean): EditionStep {
	const isTimed = isIncident || checksOf(step).some(({ test }) => test);
	const { id, visitors, always } = step;
	const waits = predictionsOf(step).flatMap(({ reveal, afterMs }) => (afterMs > 0 ? { reveal, afterMs } : []));
	return {
		id,
		...(visitors && { visitors }),
		goals: checksOf(step).map(({ that, while: moment, holds, follows, test, alone, keep, withinMs }) => ({
			that,
			...(moment && { while: moment }),
			...(holds && { holds }),
			...(follows && { follows }),
			...(test && { test }),
			...(alone && { alone }),
			...(keep && { keep }),
			...(isTimed && { withinMs })
		})),
		...(always && { always: always.map(({ name, that, site }) => ({ name, that, ...(site && { site }) })) }),
		commands: solutionOf(step).filter(({ type }) => type === 'command'),
		...(waits.length > 0 && { waits })
	};
}

/** Returns the different lists of step IDs that these editions have. */
export const stepLists = (editions: readonly ArchivedEdition[]): string[][] =>
	[...new Set(editions.map(({ edition }) => edition.steps.map(({ id }) => id).join(' ')))].map((ids) => ids.split(' '));

/** Caches the edition hashes, which the page needs on every save. */
const names = new WeakMap<Lesson, string>();

/** Returns a short hash that identifies the lesson's edition. */
export function editionName(lesson: Lesson): string {
	if (!names.has(lesson)) names.set(lesson, sha256Hex(JSON.stringify(editionOf(lesson))).slice(0, 10));
	return names.get(lesson)!;
}

/**
 * Rebuilds a lesson from an archived edition. Unchanged steps get the current text, and changed steps only show their
 * goals.
 */
export function restoreLesson({ fixedSeed, steps, incident, project, ...start }: Edition, current: Lesson): Lesson {
	const { incident: currentIncident, goalFiles: _, missingImages: __, project: ___, ...rest } = current;
	const known = [...current.steps, ...(currentIncident?.causes.map(({ step }) => step) ?? [])];
	const restored = (step: EditionStep): Step => {
		const now = known.find(({ id, was }) => id === step.id || was.includes(step.id));
		const isSame = now && JSON.stringify(editionStep(now, incident !== undefined)) === JSON.stringify(step);
		return isSame ? { ...now, was: [] } : bareStep(step, now);
	};
	return {
		...rest,
		...start,
		seed: fixedSeed ?? project?.seed ?? current.seed,
		seedFixed: fixedSeed !== undefined,
		steps: steps.map(restored),
		...(project && { project: { variants: project.variants } }),
		...(incident && {
			incident: {
				...incident,
				difficulty: currentIncident?.difficulty ?? 1,
				symptom: 'true',
				causes: incident.causes.map((cause) => ({ ...cause, step: restored(cause.step), spoilers: [], lesson: '' }))
			}
		})
	};
}

function bareStep({ goals, always, commands, waits = [], ...rest }: EditionStep, now: Step | undefined): Step {
	const textOf = (that: string): string =>
		(now && checksOf(now).find((check) => check.that === that)?.goal) ?? `<code>${escapeText(that)}</code>`;
	return {
		...rest,
		was: [],
		title: now?.title ?? rest.id,
		challenge: false,
		view: undefined,
		covers: [],
		...(always && { always: always.map((one) => ({ ...one, say: one.name, broken: one.name, line: 0 })) }),
		blocks: [
			...goals.map((goal): Block => ({
				type: 'check',
				check: { withinMs: 0, ...goal, goal: textOf(goal.that), else: [], line: 0 }
			})),
			...waits.map((wait, i): Block => ({ type: 'predict', id: String(i), ask: '', choices: [], ...wait }))
		],
		solutions: [{ actions: commands, line: 0 }],
		ownSolution: true,
		answer: { hasNoCard: true },
		wrongs: [],
		expects: [],
		line: 0
	};
}
