// Decides which files only their owner may read.

import { shellQuote } from '../../../formats/shell-quote.ts';
import { hasPrivateKey } from '../../../redaction/setup/has-password.ts';
import { shortPath } from '../../files/file-names.ts';
import type { Source } from './credentials.ts';
import { systemFilesOf } from './effects.ts';
import type { FileVersion, TypedCommand } from './history.ts';
import { fullText, mentions } from './plan.ts';

/** Returns true if a text with placeholders has a password, a hash, a token or a key. */
export const isConfidential = (text: string): boolean =>
	/__(?:PASSWORD_\d+|HASH_\d+|(?:MANAGER|WORKER)_TOKEN)_|YOUR_UNLOCK_KEY/.test(text) || hasPrivateKey(text);

export const ownerOnly = (mode: number): number => (mode & 0o100 ? 0o700 : 0o600);

/**
 * Returns the lines of setup.sh that protect the confidential files which a command writes. They come before the
 * command if it can't tell that the file was already there, and otherwise right after it.
 */
export function protectingLines(
	typed: TypedCommand,
	generalize: (source: Source | string, machine: string) => string
): { before: string[]; after: string[] } {
	const { text, machine, programs } = typed;
	const printsPassword = programs.some(({ output }) => isConfidential(generalize(output.trim(), machine)));
	const hasPassword = printsPassword || isConfidential(generalize({ text }, machine));
	// A redirection may be meant for another machine or a container, if the command reaches one.
	const isLocal = programs.every(({ name }) => !/^(?:ssh|docker (?:exec|run))$/.test(name));
	const inSystem = hasPassword && isLocal ? systemFilesOf(typed) : [];
	const files = [
		...typed.written.filter(
			(file) =>
				isConfidential(generalize({ path: file.path, text: file.text ?? '' }, file.machine)) &&
				// Containers may write to their own folders at the same time.
				(mentions(fullText(typed), file) || /> *"?\$|\.sh\b/.test(text))
		),
		...inSystem.map((path): FileVersion => ({ machine, path, text: '', mode: 0o644 }))
	];
	const mayNotice = /\[ |\btest |\b(?:ls|mv|s?cp|ln|rm|git|tar|noclobber) /.test(text);
	const isEarly = (file: FileVersion): boolean => !mayNotice && mentions(text, file) && ownerOnly(file.mode) === 0o600;
	const line = (verb: string, file: FileVersion): string =>
		`${verb} ${file.machine} ${shellQuote(generalize(shortPath(file.path), ''))}`;
	return {
		before: files.filter(isEarly).map((file) => line('create_private', file)),
		after: files.filter((file) => !isEarly(file)).map((file) => line('make_private', file))
	};
}
