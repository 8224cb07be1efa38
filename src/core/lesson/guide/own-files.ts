// Keeps the files that a learner wrote when the page goes back in time, or runs a solution for them.
import type { FileChange } from '../../world/file-changes.ts';
import { fullPath, isSameLocation, locationKey, withWholeFiles, type FileLocation } from '../../world/file-inputs.ts';
import type { Recording } from '../../world/recording.ts';
import { applyChange } from '../files/apply-change.ts';
import { solutionOf, type Lesson } from '../lesson-types.ts';
import type { Machines, Play } from '../run/player.ts';
import { entersStep } from '../run/test-marks.ts';
import { hasCommand } from '../script/same-command.ts';
import { copyName, isCopy, originalOf } from './copy-names.ts';

export interface OwnFile extends FileLocation {
	text: string;
}

export type Disks = Pick<Machines, 'readFile' | 'writeFile'>;

/**
 * Returns the files that have changed since a virtual time, unless only the lesson's own commands were running then.
 * @param lesson undefined in a sandbox
 */
export function writtenSince(since: number, changes: readonly FileChange[], lesson?: Lesson): FileLocation[] {
	const cards = (lesson?.steps ?? []).flatMap(solutionOf);
	const own = changes.filter(
		({ t, commands }) => t >= since && (commands.length === 0 || commands.some(({ line }) => !hasCommand(cards, line)))
	);
	return [...new Map(own.map(({ machine, path }) => [locationKey({ machine, path }), { machine, path }])).values()];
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
export function* keepCopies(files: readonly OwnFile[], lesson: Lesson, disks: Disks): Play<OwnFile[]> {
	yield* saveAgain(files.filter(isCopy), disks);
	const copies: OwnFile[] = [];
	for (const file of files.filter((one) => !isCopy(one))) {
		const { machine, text } = file;
		const present = yield* disks.readFile(machine, file.path);
		if (text.trim() === '' || lessonVersions(lesson, file, present).includes(text)) continue;
		const path = yield* copyPath(file, disks);
		// Save it even if it's there already, because the copy that was saved last is the one on offer.
		yield* disks.writeFile(machine, path, text);
		copies.push({ machine, path, text });
	}
	return copies;
}

/**
 * Puts a copy's text back into the file that it was made of. If the learner has written other text there since, that
 * gets a copy first.
 * @returns the reason if the file can't be saved
 */
export function* bringBack(
	copy: FileLocation,
	lesson: Lesson,
	changes: readonly FileChange[],
	disks: Disks
): Play<string | undefined> {
	const { machine, path } = originalOf(copy);
	const text = yield* disks.readFile(machine, copy.path);
	const present = yield* disks.readFile(machine, path);
	if (text === undefined || text === present) return undefined;
	const isOwn = writtenSince(0, changes, lesson).some((place) => isSameLocation(place, { machine, path }));
	if (isOwn && present?.trim() && !lessonVersions(lesson, { machine, path }, undefined).includes(present)) {
		const refusal = yield* disks.writeFile(machine, yield* copyPath({ machine, path, text: present }, disks), present);
		if (refusal) return refusal;
	}
	return yield* disks.writeFile(machine, path, text);
}

/** Returns the copies that were saved in one of `steps`, and haven't been brought back since. A file only has its latest one. */
export function copiesOnOffer(
	{ inputs, cluster }: Pick<Recording, 'inputs' | 'cluster'>,
	steps: readonly string[]
): FileLocation[] {
	const offered = new Map<string, OwnFile>();
	let current = '';
	for (const input of withWholeFiles(inputs, cluster)) {
		if (entersStep(input)) current = input.step;
		if (input.type !== 'file') continue;
		if (isCopy(input) && steps.includes(current)) offered.set(locationKey(originalOf(input)), input);
		else if (offered.get(locationKey(input))?.text === input.text) offered.delete(locationKey(input));
	}
	return [...offered.values()].map(({ machine, path }) => ({ machine, path }));
}

/** Returns the first name for a copy that's free, or that already has the text. */
function* copyPath({ machine, path, text }: OwnFile, disks: Disks): Play<string> {
	for (let n = 1; ; n++) {
		const candidate = copyName(path, n);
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
