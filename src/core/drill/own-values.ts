import type { Recording } from '../world/recording.ts';

/**
 * A run that has the user's own values begins by writing their names into this file. That's an input like any other, so it's
 * still there after a reload, an undo, or the way through a link.
 */
export const OWN_VALUES = '/tmp/drill-values.txt';

/** The names of the user's variables and files that are in a recording of the drill; '' for none. */
export function ownValuesIn({ inputs }: Recording): string {
	for (const input of inputs) if (input.type === 'file' && input.path === OWN_VALUES) return input.text.trim();
	return '';
}
