import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import type { LessonReport } from '../../../src/cli/lessons/report.ts';
import { testLanguages, type LessonTestOptions } from '../../../src/cli/lessons/test.ts';
import type { Action, Attempt, Lesson } from '../../../src/core/lesson/lesson-types.ts';
import type { ActionResult } from '../../../src/core/lesson/run/player.ts';

/** Hooks that observe a lesson while it's played. They must not change the simulation, and report failures with `expect.soft`. */
export type Checker = (play: LessonPlay) => {
	beforeStep?(index: number): void;
	beforeAction?(action: Action): void;
	afterAction?(action: Action, played: readonly ActionResult[]): void;
	afterStep?(index: number): void;
	atEnd?(): void;
};

class CheckedPlay extends LessonPlay {
	private readonly checkers: ReturnType<Checker>[];

	constructor(lesson: Lesson, checkers: readonly Checker[]) {
		super(lesson);
		this.checkers = checkers.map((attach) => attach(this));
	}

	override enter(index: number): void {
		if (index > 0) for (const checker of this.checkers) checker.afterStep?.(index - 1);
		super.enter(index);
		for (const checker of this.checkers) checker.beforeStep?.(index);
	}

	override attempt({ actions }: Pick<Attempt, 'actions'>): ActionResult[] {
		return actions.flatMap((action) => {
			for (const checker of this.checkers) checker.beforeAction?.(action);
			const played = super.attempt({ actions: [action] });
			for (const checker of this.checkers) checker.afterAction?.(action, played);
			return played;
		});
	}

	end(): void {
		for (const checker of this.checkers) {
			checker.afterStep?.(this.lesson.steps.length - 1);
			checker.atEnd?.();
		}
	}
}

/** Runs the checks of `swarmlab lesson test` on all translations of a lesson, with `checkers` attached. */
export function testWith(
	checkers: readonly Checker[],
	languages: readonly Lesson[],
	options: LessonTestOptions
): LessonReport[] {
	let play: CheckedPlay | undefined;
	const reports = testLanguages(languages, {
		...options,
		begin: (lesson) => (play = new CheckedPlay(lesson, checkers))
	});
	play!.end();
	return reports;
}
