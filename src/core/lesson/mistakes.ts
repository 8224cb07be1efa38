import { LessonError } from './lesson-error.ts';

/** What happens to the mistakes in a file. Usually, the first one is thrown. With a list, they're added to it, and reading goes on. */
export class Mistakes {
	/** What may be a mistake, but doesn't keep the file from being used: one message for each line. */
	readonly warnings = new Map<number, string>();

	constructor(
		readonly file: string,
		private readonly list?: LessonError[]
	) {}

	get count(): number {
		return this.list?.length ?? 0;
	}

	/** Gives up on the part that's being read, up to the nearest `recover`. */
	readonly fail = (line: number, problem: string): never => {
		throw new LessonError(this.file, line, problem);
	};

	/** For a mistake that doesn't get in the way of reading on. */
	readonly tell = (line: number, problem: string): void => {
		this.recover(() => this.fail(line, problem));
	};

	warn(line: number, problem: string): void {
		this.warnings.set(line, problem);
	}

	/** @returns undefined if the part can't be read */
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
