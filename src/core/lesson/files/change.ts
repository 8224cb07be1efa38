import type { FilePlace } from '../../world/file-inputs.ts';

/** Lines of a file that a step shows. */
export interface FilePart extends FilePlace {
	lines: string[];
}

/** A change to a file. Its lines are those of a diff: they begin with ` `, `+` or `-`, and `@@` stands between two places. */
export interface FileChange extends FilePart {
	/** It creates the file, which mustn't exist with other content. All lines begin with `+`. */
	isNew?: true;
}

export const BETWEEN_PLACES = '@@';

/** Why a change can't be made. */
export type Misfit =
	| 'no file'
	/** A new file exists already, with other content. */
	| 'exists'
	/** The lines around the change aren't there, or those that it changes are different. */
	| 'differs'
	| 'ambiguous';

/** What a change does to a file. `lines` are the numbers of the changed lines afterwards, from 1. */
export type Applied = { is: 'new'; text: string; lines: number[] } | { is: 'there'; lines: number[] } | { is: Misfit };

/** The lines of each place in a change. */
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

/** For authors. */
export const misfitText = ({ machine, path }: FilePlace, misfit: Misfit): string =>
	`can't change ${machine}:${path}: ${MISFITS[misfit]}`;
