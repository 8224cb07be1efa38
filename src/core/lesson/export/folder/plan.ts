import { baseName } from '../../../redaction/setup/scan.ts';
import { INTERRUPTED } from '../strict/failures.ts';
import { changesOf, isEdit, isExperiment, isPreparation, lineOf, writesSystemFile } from './effects.ts';
import { isWorkFile, keyOf, type FileVersion, type History, type Program, type TypedCommand } from './history.ts';

export interface Command {
	type: 'command';
	typed: TypedCommand;
	changes: Program[];
	/** Earlier variable assignments, functions and aliases that this command depends on. */
	definitions: TypedCommand[];
}

export type Action = Command | { type: 'copy'; file: FileVersion; wasDeleted?: boolean };

const DEFINITION =
	/^(?:(?:export|alias|unset|set|source|umask|\.)\s|(?:function\s+)?[\w-]+\s*\(\)|\w+=(?:"[^"]*"|'[^']*'|[^\s"'$]|\$(?!\())*(?:\$\(.*\)(?:"[^"]*"|'[^']*'|[^\s"')])*)?$)/;
const definedBy = ({ text }: TypedCommand): string =>
	/^(?:(?:export|alias|unset|function)\s+)?([\w-]*)/.exec(text)![1]!;
export const wordsIn = (text: string): string[] => text.split(/[^\w.-]+/);

/** Returns true if the text contains the file's base name as a whole word. */
export const mentions = (text: string, { path }: FileVersion): boolean =>
	/[^\w.-]/.test(baseName(path)) ? text.includes(baseName(path)) : wordsIn(text).includes(baseName(path));
export const fullText = ({ text, programs }: TypedCommand): string => [text, ...programs.map(lineOf)].join('\n');

/** Returns true if the command reads the file. Merely printing the file's name doesn't count. */
const reads = ({ machine, text, programs }: TypedCommand, file: FileVersion): boolean =>
	file.machine === machine &&
	(programs.some(
		({ name, files }) => !/^(echo|printf)$/.test(name) && files.some((path) => `${file.path}/`.startsWith(`${path}/`))
	) ||
		(text.match(/(?<!<)< *[^\s<]+|\br +\S+/g) ?? []).some((input) => mentions(input, file)));

/** Returns true for a Compose file that no command or other file uses, either by name or as the default file. */
export const isUnusedCompose = (file: FileVersion, actions: readonly Action[]): boolean =>
	/compose\.ya?ml$/.test(file.path) &&
	!isUsed(file, actions) &&
	!actions.some((one) =>
		one.type === 'copy'
			? one.file !== file &&
				(mentions(one.file.text!, file) || /^[^#\n\r\u2028\u2029]*docker compose/m.test(one.file.text!))
			: one.typed.programs.some((program) => /^docker compose (?!(.* )?(-f|--file))/.test(lineOf(program)))
	);

export const isUsed = (file: FileVersion, actions: readonly Action[]): boolean =>
	actions.some((one) => one.type === 'command' && mentions(fullText(one.typed), file));

/**
 * Plans the setup script: first copy the final version of each of the learner's files, then run the commands that
 * changed something.
 * @param credentials the session's passwords and hashes, with the commands that generated them
 */
export function planOf(
	history: History,
	credentials: readonly { value: string; source: TypedCommand | undefined }[]
): Action[] {
	const authored = new Map<string, FileVersion>();
	const deleted = new Set<string>();
	/** Files that commands generate, such as keys. They aren't exported, because the setup script regenerates them. */
	const generated = new Map<string, FileVersion>();
	const definitions: TypedCommand[] = [];
	const actions: Action[] = [];

	const isSource = (typed: TypedCommand): boolean => credentials.some(({ source }) => source === typed);
	/**
	 * Returns true if the command pastes the generated password in `from` into the learner's files, where a placeholder
	 * can replace it.
	 */
	const pastesPassword = ({ written }: TypedCommand, from: FileVersion): boolean =>
		credentials.some(
			({ value, source }) =>
				source !== undefined &&
				from.text?.trim().replace(/^[\w.-]+:/, '') === value &&
				written.every((file) => authored.has(keyOf(file)) && file.text?.replaceAll('$$', '$').includes(value))
		);

	const author = (file: FileVersion): void => {
		const key = keyOf(file);
		if (file.text === undefined) return void deleted.add(key);
		deleted.delete(key);
		authored.set(key, file);
		// Copy generated files and system files at this point, because an earlier command creates them or installs their
		// package.
		if (generated.delete(key) || !isWorkFile(file.path)) actions.push({ type: 'copy', file });
	};

	for (const entry of history) {
		if (entry.type === 'saved') {
			author(entry.file);
			continue;
		}
		if (isExperiment(entry)) continue;
		const changes = changesOf(entry);
		const command: Command = { type: 'command', typed: entry, changes, definitions: neededBy(entry, definitions) };
		const usesGenerated =
			entry.written.some((file) => generated.has(keyOf(file))) ||
			[...generated.values()].some((file) => reads(entry, file) && !pastesPassword(entry, file));
		if (DEFINITION.test(entry.text) && changes.length === 0) {
			if (entry.code === 0) definitions.push(entry);
			if (isSource(entry)) actions.push(command);
		} else if (isEdit(entry) && !usesGenerated) {
			entry.written.forEach(author);
		} else {
			// Only count writes that the command plausibly made, because containers may write to shared folders at the same
			// time.
			const hasWritten = entry.written.some(
				(file) => mentions(fullText(entry), file) || /> *"?\$|\.sh\b/.test(entry.text)
			);
			const hasEffect = changes.length > 0 || hasWritten || writesSystemFile(entry) || isSource(entry);
			// Keep a failed command if part of it took effect, such as a script that failed halfway.
			const counts =
				entry.code === 0 ||
				changes.some(
					(one) => (isPreparation(one) && !/^(cp|mv|rm|mktemp|tee)$/.test(one.name)) || one.code === INTERRUPTED
				);
			if (!hasEffect || !counts) continue;
			actions.push(command);
			for (const file of entry.written) generated.set(keyOf(file), file);
		}
	}

	const files = [...authored.values()].filter(({ path }) => isWorkFile(path));
	return [
		...files.map((file): Action => ({ type: 'copy', file, wasDeleted: deleted.has(keyOf(file)) })),
		...actions.map((one) => (one.type === 'copy' ? { ...one, file: authored.get(keyOf(one.file))! } : one))
	];
}

/** Returns the earlier shell definitions that a command depends on, either by name or through the environment. */
function neededBy(typed: TypedCommand, definitions: readonly TypedCommand[]): TypedCommand[] {
	const needed: TypedCommand[] = [];
	const replaced = new Set<string>();
	const own = definitions.filter(({ shell }) => shell === typed.shell);
	for (const one of own.toReversed()) {
		const name = definedBy(one);
		const isInherited = own.some(
			(other) => definedBy(other) === name && /^(export|set|source|umask|\.)\s/.test(other.text)
		);
		const isNamed = [typed, ...needed].some(({ text }) => new RegExp(`\\b${name}\\b`).test(text));
		if (replaced.has(name) || !(isInherited || isNamed)) continue;
		if (/^(export \w+=[^\s$]*|unset \w+)$/.test(one.text)) replaced.add(name);
		if (!one.text.startsWith('unset ')) needed.unshift(one);
	}
	return needed;
}
