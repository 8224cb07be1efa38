import { changeBetween, isFileInput, locationKey, type FileAction } from '../world/file-inputs.ts';
import type { Input, Recording } from '../world/recording.ts';
import { joined, sliced, untraced, type Entry, type Traced, type Writing } from './entry.ts';

/** Nobody types this many characters before the editor first saves. */
export const MIN_BROUGHT_LENGTH = 16;

/** Tracks the files that the page has saved, like `SavedFileContents`, but with their cells. */
export class SavedFiles {
	private readonly files = new Map<string, Traced>();

	constructor({ cluster }: Pick<Recording, 'cluster'>) {
		for (const file of cluster.files ?? []) this.files.set(locationKey(file), untraced(file.text));
	}

	get(input: FileAction): Traced {
		return this.files.get(locationKey(input)) ?? untraced('');
	}

	/** Applies an input with its text, and returns the file. */
	apply(input: FileAction, text: Traced): Traced {
		const before = this.get(input);
		const after =
			input.type === 'file' ? text : joined(sliced(before, 0, input.at), text, sliced(before, input.at + input.remove));
		this.files.set(locationKey(input), after);
		return after;
	}
}

interface Version {
	entry: Entry;
	/** The text of the input that has saved it. */
	input: Traced;
	/** True once it's among the entries. */
	isListed: boolean;
}

/**
 * Lists the versions of saved files that are worth searching: those that a command can have read, and those that the next
 * save takes something away from. The other versions have no character that the next one lacks.
 */
export class Saves {
	private readonly files: SavedFiles;
	private readonly latest = new Map<string, Version>();

	/**
	 * @param versions gets each listed version, by the text of its input
	 * @param isSupplied returns true for a file that's mostly from the lesson
	 */
	constructor(
		recording: Recording,
		private readonly writing: Writing,
		private readonly versions: Map<Traced, Entry>,
		private readonly isSupplied: (text: string) => boolean
	) {
		this.files = new SavedFiles(recording);
	}

	/** @param onDisk returns the file as it is before this input */
	add(input: Input, texts: readonly Traced[], onDisk: (file: FileAction) => string): void {
		if (input.type === 'run' || input.type === 'browse' || input.type === 'step') return this.finish();
		if (input.type === 'key' && /[\r\n]/.test(input.data)) return this.finish();
		if (!isFileInput(input)) return;
		const last = this.latest.get(locationKey(input));
		const before = this.files.get(input);
		const { at, remove } = input.type === 'edit' ? input : { at: 0, remove: before.text.length };
		if (last && remove > 0) this.list(last);
		this.writing.erase(before, at, at + remove);
		const file = this.files.apply(input, texts[0]!);
		const hasArrived = replacesMost(onDisk(input), file.text) && !this.isSupplied(file.text);
		const isBrought = hasArrived || (last?.entry.isBrought ?? false);
		const entry: Entry = this.versions.get(texts[0]!) ?? {
			...file,
			kind: 'save',
			name: input.path,
			isDraft: !hasArrived,
			isBrought
		};
		const version = { entry, input: texts[0]!, isListed: false };
		this.latest.set(locationKey(input), version);
		if (hasArrived) this.list(version);
	}

	/** Marks the latest versions as read. */
	finish(): void {
		for (const version of this.latest.values()) {
			version.entry.isDraft = false;
			this.list(version);
		}
	}

	private list(version: Version): void {
		if (version.isListed) return;
		version.isListed = true;
		this.writing.entries.push(version.entry);
		this.versions.set(version.input, version.entry);
	}
}

/**
 * Returns true if a save has brought a whole file, by an import or a paste. Recordings don't say where a file came from.
 */
function replacesMost(before: string, after: string): boolean {
	const { remove, insert } = changeBetween(before, after);
	return (
		remove * 2 >= before.length &&
		(insert.length >= MIN_BROUGHT_LENGTH || (insert.includes('=') && insert.endsWith('\n')))
	);
}
