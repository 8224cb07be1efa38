import type { Steps } from '../../classroom/progress/code.ts';
import { LessonError } from '../../core/lesson/lesson-error.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { earlierSteps, withKnownMerges } from '../../site/editions.ts';
import { findLessons, readLesson } from '../../site/find-lessons.ts';
import { InputError } from '../../site/input-error.ts';
import { printable } from './marks-text.ts';

/** The lessons available for grading. Each lesson is parsed on first use. */
export class Course {
	readonly ids: readonly string[];
	private readonly found: ReturnType<typeof findLessons>;
	private readonly read = new Map<string, Lesson>();

	constructor(folders: readonly string[]) {
		this.found = asInput(() => findLessons(folders));
		this.ids = [...new Set(this.found.files.map(({ id }) => id))];
	}

	/** @throws InputError */
	lesson(id: string): Lesson {
		const file = this.found.files.find((one) => one.id === id);
		if (!file) throw new InputError(`there's no lesson ${printable(id)}. If it's one of your own, use --lessons DIR`);
		const lesson = this.read.get(id) ?? asInput(() => withKnownMerges(readLesson(file, this.found.course)));
		this.read.set(id, lesson);
		return lesson;
	}

	hasTitle(title: string): boolean {
		return this.ids.some((id) => {
			try {
				return this.lesson(id).title === title;
			} catch (error) {
				// A mistake in a lesson that isn't assigned must not stop the grading.
				if (error instanceof InputError) return false;
				throw error;
			}
		});
	}

	steps(): Steps {
		const lessons = this.ids.map((id) => this.lesson(id));
		return new Map(lessons.map((one) => [one.id, [one.steps.map(({ id }) => id), ...earlierSteps(one)]]));
	}
}

function asInput<T>(read: () => T): T {
	try {
		return read();
	} catch (error) {
		throw error instanceof LessonError ? new InputError(error.message) : error;
	}
}
