import { LessonError } from '../lesson-error.ts';

/**
 * Reports the errors in a source file. By default, the first error is thrown. If a list is passed, errors are collected
 * in it and parsing continues.
 */
export class Mistakes {
	/** Warnings by line number. They don't prevent the file from being used. */
	readonly warnings = new Map<number, string>();

	constructor(
		readonly file: string,
		private readonly list?: LessonError[]
	) {}

	get count(): number {
		return this.list?.length ?? 0;
	}

	/** Throws an error, which aborts parsing up to the nearest `recover` call. */
	readonly fail = (line: number, problem: string): never => {
		throw new LessonError(this.file, line, problem);
	};

	/** Reports an error, and returns normally if errors are being collected. */
	readonly report = (line: number, problem: string): void => {
		this.recover(() => this.fail(line, problem));
	};

	warn(line: number, problem: string): void {
		this.warnings.set(line, problem);
	}

	/** Runs `read`. If errors are being collected, catches any `LessonError` and returns undefined. */
	recover<Part>(read: () => Part): Part | undefined {
		try {
			return read();
		} catch (error) {
			if (!this.list || !(error instanceof LessonError)) throw error;
			this.list.push(error);
			return undefined;
		}
	}
}
