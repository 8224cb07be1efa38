import { World } from '../common/eager-world.ts';
import { EXAMPLES } from '../common/example-stacks.ts';
import { cleanSessions } from '../core/cleaning/clean.ts';
import type { Lesson } from '../core/lesson/lesson-types.ts';
import type { Recording } from '../core/world/recording.ts';
import { InputError } from '../site/input-error.ts';
import type { OptionRow } from './arguments.ts';

export const KEEP_PASSWORDS: OptionRow = {
	name: 'keep-all',
	text: "don't replace the passwords in a saved recording"
};

/**
 * Replaces the passwords in a recording that the page has saved, as its Share menu does.
 * @param lesson the recording's lesson, whose own passwords stay
 * @throws InputError if the session then turns out differently
 */
export function withoutPasswords(file: string, recording: Recording, lesson?: Lesson): Recording {
	const createWorld = (beginning: Recording): World => new World(beginning);
	const { recordings, values, needed } = cleanSessions([{ recording }], { createWorld, supplied: [EXAMPLES, lesson] });
	if (needed.length > 0)
		throw new InputError(
			`${file} turns out differently without its passwords. If they aren't secret, add --${KEEP_PASSWORDS.name}`
		);
	if (values.length > 0)
		process.stderr.write(
			`Values replaced because they may be passwords: ${values.length}. --${KEEP_PASSWORDS.name} keeps them.\n`
		);
	return recordings[0]!;
}
