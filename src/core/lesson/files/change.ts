import type { FileLocation } from '../../world/file-inputs.ts';

/** An excerpt of a file, shown in a step. */
export interface FileExcerpt extends FileLocation {
	lines: string[];
}

/** A change to a file, as a diff. Each line starts with a space, `+` or `-`, and `@@` separates the hunks. */
export interface FileChange extends FileExcerpt {
	/** True if the change creates the file. All lines then start with `+`. */
	isNew?: true;
}

export const HUNK_SEPARATOR = '@@';

/** The reason why a file change can't be applied. */
export type ChangeConflict =
	| 'no file'
	/** The file to create already exists with different content. */
	| 'exists'
	/** The file doesn't match the diff's context or changed lines. */
	| 'differs'
	| 'ambiguous';

/**
 * The result of applying a file change. `lines` holds the 1-based numbers of the changed lines in the resulting file.
 */
export type ChangeResult =
	{ is: 'new'; text: string; lines: number[] } | { is: 'there'; lines: number[] } | { is: ChangeConflict };

/** Splits a change into its hunks. */
export function hunksOf({ lines }: FileChange): string[][] {
	const hunks: string[][] = [[]];
	for (const line of lines) {
		if (line === HUNK_SEPARATOR) hunks.push([]);
		else hunks.at(-1)!.push(line);
	}
	return hunks;
}

const CONFLICT_MESSAGES: Readonly<Record<ChangeConflict, string>> = {
	'no file': "the file doesn't exist",
	exists: 'the file already exists, with other content',
	differs: "the file doesn't have the lines that begin with a blank or `-`, or it has other values for those with `+`",
	ambiguous:
		'its lines are in several places. Add a line above them that only one place has, such as the name of the service'
};

/** Returns the error message that tells a lesson's author why a change can't be applied. */
export const conflictMessage = ({ machine, path }: FileLocation, conflict: ChangeConflict): string =>
	`can't change ${machine}:${path}: ${CONFLICT_MESSAGES[conflict]}`;
