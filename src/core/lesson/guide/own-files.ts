// Keeps the files that a learner wrote when the page goes back in time, or runs a solution for them.
import type { CommandView } from '../../view/cluster.ts';
import {
	fullPath,
	HOME,
	isFileInput,
	isSameLocation,
	locationKey,
	type FileLocation
} from '../../world/file-inputs.ts';
import type { Input } from '../../world/recording.ts';
import { applyChange } from '../files/apply-change.ts';
import { solutionOf, type Lesson } from '../lesson-types.ts';
import type { Machines, Play } from '../run/player.ts';
import { programsIn, writtenPaths } from '../script/command-effects.ts';
import { hasCommand } from '../script/same-command.ts';

export interface OwnFile extends FileLocation {
	text: string;
}

/** A copy of one of the learner's files. `original` is the path that it had. */
export interface FileCopy extends OwnFile {
	original: string;
}

/** What the learner has done. The lesson is missing in the sandbox. */
export interface Work {
	inputs: readonly Input[];
	commands: readonly CommandView[];
	lesson?: Lesson | undefined;
}

export type Disks = Pick<Machines, 'readFile' | 'writeFile'>;

/** The ending of a copy's name. It follows the extension, so that no `*.conf` includes the copy. */
const COPY_ENDING = '.mine';
const isCopy = ({ path }: FileLocation): boolean => /\.mine\d*$/.test(path);

/**
 * Returns where the learner may have written since a virtual time, in the editor or with a command of their own. The
 * trace doesn't have a command's folder, so a relative path is listed for each folder that the terminal has been in.
 */
export function writtenSince(since: number, { inputs, commands, lesson }: Work): FileLocation[] {
	const cards = (lesson?.steps ?? []).flatMap(solutionOf);
	const places: FileLocation[] = inputs.filter(isFileInput).filter(({ t }) => t >= since);
	const visited = new Map<string, string[]>();
	for (const { machine, line, at } of commands) {
		const folders = visited.get(machine) ?? [HOME];
		visited.set(machine, folders);
		for (const { name, args } of programsIn(line))
			if (name === 'cd') folders.push(fullPath(args.at(-1) ?? HOME, folders.at(-1)));
		if (at < since || hasCommand(cards, line)) continue;
		for (const path of writtenPaths(line))
			for (const folder of new Set(folders)) places.push({ machine, path: fullPath(path, folder) });
	}
	return [...new Map(places.map(({ machine, path }) => [locationKey({ machine, path }), { machine, path }])).values()];
}

/** Reads the text files among some places. */
export function* readFiles(places: readonly FileLocation[], disks: Disks): Play<OwnFile[]> {
	const files: OwnFile[] = [];
	for (const { machine, path } of places) {
		const text = yield* disks.readFile(machine, path);
		if (text !== undefined) files.push({ machine, path, text });
	}
	return files;
}

/** Saves the files whose text differs from what's on the machines, and returns those. */
export function* saveAgain(files: readonly OwnFile[], disks: Disks): Play<OwnFile[]> {
	const saved: OwnFile[] = [];
	for (const file of files) {
		if ((yield* disks.readFile(file.machine, file.path)) === file.text) continue;
		yield* disks.writeFile(file.machine, file.path, file.text);
		saved.push(file);
	}
	return saved;
}

/**
 * Saves a copy beside each file whose text has been replaced, unless the lesson's own edits give that text again.
 * Earlier copies are saved under their names.
 * @param files the learner's files, as they were read beforehand
 */
export function* keepCopies(files: readonly OwnFile[], lesson: Lesson, disks: Disks): Play<FileCopy[]> {
	yield* saveAgain(files.filter(isCopy), disks);
	const copies: FileCopy[] = [];
	for (const file of files.filter((one) => !isCopy(one))) {
		const { machine, text } = file;
		const present = yield* disks.readFile(machine, file.path);
		if (text.trim() === '' || lessonVersions(lesson, file, present).includes(text)) continue;
		const path = yield* copyPath(file, disks);
		yield* saveAgain([{ machine, path, text }], disks);
		copies.push({ machine, path, text, original: file.path });
	}
	return copies;
}

/** Returns the first name for a copy that's free, or that already has the text. */
function* copyPath({ machine, path, text }: OwnFile, disks: Disks): Play<string> {
	for (let n = 1; ; n++) {
		const candidate = `${path}${COPY_ENDING}${n > 1 ? n : ''}`;
		if (((yield* disks.readFile(machine, candidate)) ?? text) === text) return candidate;
	}
}

/** Returns the texts that a file goes through if the solutions edit it, from its present text and from its first one. */
function lessonVersions(
	{ steps, cluster }: Lesson,
	file: FileLocation,
	present: string | undefined
): (string | undefined)[] {
	const isThisFile = ({ machine, path }: FileLocation): boolean =>
		isSameLocation(file, { machine, path: fullPath(path) });
	const changes = steps.flatMap(solutionOf).filter((action) => action.type === 'change');
	return [present, cluster.files?.find(isThisFile)?.text].flatMap((first) => {
		const versions = [first];
		for (const change of changes.filter(isThisFile)) {
			const applied = applyChange(change, versions.at(-1));
			if (applied.is === 'new') versions.push(applied.text);
		}
		return versions;
	});
}
