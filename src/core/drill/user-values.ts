import type { Recording } from '../world/recording.ts';

/**
 * Path of a marker file that lists the user's variables and files whose values a test run contains. Writing it is a
 * recorded input, so the marker survives reloads, undo and shared links.
 */
export const USER_VALUES_PATH = '/tmp/drill-values.txt';

/**
 * Returns the names of the user's variables and files whose values are in a drill recording, or '' if there are none.
 */
export function userValuesIn({ inputs }: Recording): string {
	for (const input of inputs) if (input.type === 'file' && input.path === USER_VALUES_PATH) return input.text.trim();
	return '';
}
