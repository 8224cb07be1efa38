// Simulates a learner who types a lesson's solutions, for the grading tests and benchmark.
import { signedFile } from '../../src/classroom/progress/checksum.ts';
import { assignmentOf, writePlan, type ClassPlan } from '../../src/classroom/class-plan.ts';
import type { Progress } from '../../src/classroom/progress/progress.ts';
import { packAttempt } from '../../src/classroom/progress/attempts.ts';
import { LessonPlay } from '../../src/cli/lessons/play.ts';
import { assignedSeed } from '../../src/core/grading/assignment.ts';
import { seededLesson, type Attempt } from '../../src/core/grading/attempt.ts';
import { editionName } from '../../src/core/grading/edition.ts';
import { ownSteps } from '../../src/core/grading/own-steps.ts';
import { MILESTONES } from '../../src/core/lesson/incident/incident.ts';
import { solutionOf, type Action, type Lesson, type LessonCommand } from '../../src/core/lesson/lesson-types.ts';
import { COMMAND_LIMIT_MS, playActions, playNow, resultOf, type Play } from '../../src/core/lesson/run/player.ts';
import { entersStep } from '../../src/core/lesson/run/test-marks.ts';
import { WorldMachines } from '../../src/core/lesson/run/world-machines.ts';
import { keysOf } from '../../src/core/shell/terminal/keys.ts';
import { createRng, type Rng } from '../../src/core/sim/rng.ts';
import type { RunResult, World } from '../../src/core/world/world.ts';
import { SIMULATION_NAME } from '../../src/core/grading/simulation-name.ts';

/** Time spent reading a step before starting it. LINE_MS is the pause before answering a program's prompt. */
const READING_MS = 20_000;
const LINE_MS = 2300;

export class Typist extends LessonPlay {
	private readonly hands: Hands;

	/**
	 * @param written the teacher's copy of the lesson
	 * @param person seeds the typing rhythm, so that learners with the same name can differ
	 */
	constructor(written: Lesson, plan: ClassPlan, name: string, person = name) {
		super(seededLesson(written, assignedSeed(assignmentOf(plan)!, name, written.id)));
		this.hands = new Hands(this.world, createRng(person));
	}

	type(actions: readonly Action[]): this {
		playNow(playActions(actions, this.hands));
		return this;
	}

	/** Solves the steps from index `from` up to, but not including, `to`. */
	solve(from = 0, to = this.lesson.steps.length): this {
		for (let index = from; index < to; index++) {
			if (index === 0) this.begin();
			else this.enter(index);
			this.type([{ type: 'wait', ms: READING_MS }, ...solutionOf(this.lesson.steps[index]!)]);
			if (this.lesson.incident) this.note(MILESTONES.fixed);
			else this.untilDone();
		}
		return this;
	}

	/** Records that the learner has opened a step, or reached a stage of an incident. */
	note(step: string): this {
		playNow(this.hands.enter(step));
		return this;
	}

	/** Returns the learner's work on this lesson, as the page would save it. */
	get kept(): Attempt {
		return {
			recording: this.world.recording(),
			done: ownSteps(this.lesson, this.world.inputs, this.runner.state),
			edition: editionName(this.lesson),
			simulation: SIMULATION_NAME
		};
	}
}

class Hands extends WorldMachines {
	constructor(
		private readonly typedIn: World,
		private readonly rng: Rng
	) {
		super(typedIn);
	}

	override *run({ node, text, typed = [] }: LessonCommand): Play<RunResult> {
		const { view } = this.typedIn;
		const before = view.commands.length;
		for (const [i, keys] of [`${text.replaceAll('\n', '\r')}\r`, ...typed.map(keysOf)].entries()) {
			if (i > 0) yield* this.wait(LINE_MS);
			for (const key of keys) {
				yield* this.wait(60 + this.rng.int(200));
				this.typedIn.terminal(node).input(key);
			}
		}
		const hasEnded = (): boolean =>
			view.commands.length > before && view.commands.slice(before).every(({ code }) => code !== undefined);
		yield* this.until(hasEnded, COMMAND_LIMIT_MS);
		return resultOf(undefined);
	}
}

/** Returns a copy of the attempt in which the learner takes a break of `ms` before the last step. */
export function withPause(attempt: Attempt, ms: number, afterInputs = 0): Attempt {
	const { recording } = attempt;
	const from = recording.inputs.findLastIndex(entersStep) + afterInputs;
	const inputs = recording.inputs.map((input, i) => (i < from ? input : { ...input, t: input.t + ms }));
	return { ...attempt, recording: { ...recording, inputs, end: recording.end + ms } };
}

/** Returns the file that a learner would submit. Every step that the attempts claim is marked as done. */
export function handedIn(
	plan: ClassPlan,
	name: string,
	attempts: readonly Attempt[],
	{ saved = plan.due! - 1000, id = '00af31', ...more }: Partial<Progress> & { saved?: number; id?: string } = {}
): string {
	const ids = [...new Set(attempts.map(({ recording }) => recording.lesson))];
	const byLesson = <T>(make: (own: Attempt[]) => T): Record<string, T> =>
		Object.fromEntries(ids.map((id) => [id, make(attempts.filter(({ recording }) => recording.lesson === id))]));
	return signedFile(
		byLesson((own) => ({ step: '', done: own.flatMap(({ done }) => done), assisted: [], answers: {}, ...more })),
		{
			learner: { id, name },
			class: plan.name,
			assignment: writePlan(plan),
			saved: new Date(saved).toISOString()
		},
		byLesson((own) => own.map(packAttempt))
	);
}
