import type { FilePlace } from '../../world/file-inputs.ts';

/** An excerpt of a file, shown in a step. */
export interface FilePart extends FilePlace {
	lines: string[];
}

/** A change to a file, as a diff. Each line starts with a space, `+` or `-`, and `@@` separates the hunks. */
export interface FileChange extends FilePart {
	/** True if the change creates the file. All lines then start with `+`. */
	isNew?: true;
}

export const BETWEEN_PLACES = '@@';

/** The reason why a file change can't be applied. */
export type Misfit =
	| 'no file'
	/** The file to create already exists with different content. */
	| 'exists'
	/** The file doesn't match the diff's context or changed lines. */
	| 'differs'
	| 'ambiguous';

/**
 * The result of applying a file change. `lines` holds the 1-based numbers of the changed lines in the resulting file.
 */
export type Applied = { is: 'new'; text: string; lines: number[] } | { is: 'there'; lines: number[] } | { is: Misfit };

/** Splits a change into its hunks. */
export function placesOf({ lines }: FileChange): string[][] {
	const places: string[][] = [[]];
	for (const line of lines) {
		if (line === BETWEEN_PLACES) places.push([]);
		else places.at(-1)!.push(line);
	}
	return places;
}

const MISFITS: Readonly<Record<Misfit, string>> = {
	'no file': "the file doesn't exist",
	exists: 'the file already exists, with other content',
	differs: "the file doesn't have the lines that begin with a blank or `-`, or it has other values for those with `+`",
	ambiguous:
		'its lines are in several places. Add a line above them that only one place has, such as the name of the service'
};

/** Returns the error message that tells a lesson's author why a change can't be applied. */
export const misfitText = ({ machine, path }: FilePlace, misfit: Misfit): string =>
	`can't change ${machine}:${path}: ${MISFITS[misfit]}`;
