import { changeBetween, isFileInput, locationKey, type FileAction } from '../world/file-inputs.ts';
import type { Input, Recording } from '../world/recording.ts';
import type { Entry, Traced } from './entry.ts';
import type { Replacements } from './placeholders.ts';
import { SavedFiles } from './saves.ts';

/**
 * Returns a recording's inputs with the replacements. Each input keeps its type and its time.
 * @param texts the texts of each input
 * @param versions the saved files that were searched, by the text of their input
 */
export function rewrite(
	recording: Recording,
	texts: readonly (readonly Traced[])[],
	versions: ReadonlyMap<Traced, Entry>,
	{ cells, positions, wiped }: Replacements
): Input[] {
	const replaced = ({ text, cells: own }: Traced): string =>
		own.map((cell, i) => (/[^\P{Cc}\t]/u.test(text[i]!) ? undefined : cells.get(cell)) ?? text[i]).join('');
	const originals = new SavedFiles(recording);
	/** The cleaned text of each file that has been saved so far. */
	const cleaned = new Map<string, string>();

	/**
	 * Returns one version of a file with its replacements. A draft also loses the characters that are hidden in other
	 * versions. A version that a program may have read keeps them, so that the program gets what it got before.
	 */
	function cleanedFile(file: Traced, entry: Entry | undefined): string {
		const own = entry && positions.get(entry);
		const isRead = entry?.isDraft === false;
		const at = (cell: number, i: number): string | undefined =>
			own?.get(i) ?? (file.text[i] !== '\n' && (!isRead || wiped.has(cell)) ? cells.get(cell) : undefined);
		return file.cells.map((cell, i) => at(cell, i) ?? file.text[i]).join('');
	}

	function save(input: Input & FileAction, inserted: Traced): Input {
		const original = originals.get(input).text;
		const file = originals.apply(input, inserted);
		const text = cleanedFile(file, versions.get(inserted));
		const before = cleaned.get(locationKey(input)) ?? original;
		cleaned.set(locationKey(input), text);
		if (input.type === 'file') return { ...input, text };
		if (before === original && text === file.text) return input;
		// An edit's own place is the one to keep, because it says which characters are new.
		const { at, remove } = input;
		const insert = text.slice(at, at + input.insert.length);
		const isInPlace = before.slice(0, at) + insert + before.slice(at + remove) === text;
		return { ...input, ...(isInPlace ? { insert } : changeBetween(before, text)) };
	}

	return recording.inputs.map((input, i) => {
		if (isFileInput(input)) return save(input, texts[i]![0]!);
		const [first = '', ...rest] = texts[i]!.map(replaced);
		if (input.type === 'key') return { ...input, data: first };
		if (input.type === 'run') return { ...input, command: first, ...(input.typed && { typed: rest }) };
		return input.type === 'browse' ? { ...input, url: first, body: rest[0]! } : input;
	});
}
