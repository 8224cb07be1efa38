import { closeSync, ftruncateSync, openSync, realpathSync, statSync, writeSync } from 'node:fs';
import { dirname, isAbsolute, relative, sep } from 'node:path';
import { diffArrays } from 'diff';
import type { Source } from '../../core/drill/input.ts';
import { unifiedDiff } from '../../core/drill/output/unified-diff.ts';
import { decodeVerbatim } from '../../common/decode-text.ts';
import { InputError } from '../../site/input-error.ts';
import { fileError, readWithBytes } from '../read-input.ts';
import { inEncodingOf, isUtf16 } from '../same-encoding.ts';
import { UsageError } from '../usage-error.ts';

/** A stack file as read from disk or stdin. `text` is normalised: it has no byte order mark, and lines end with \n. */
export interface SavedSource extends Source {
	bytes: Uint8Array;
	/** The path with symlinks resolved, or undefined for standard input or a pipe. */
	path: string | undefined;
}

/** @throws InputError, UsageError */
export function readStackFiles(names: readonly string[]): SavedSource[] {
	if (names.length === 0)
		throw new UsageError('name one stack file or more, or - for standard input: swarmlab drill compose.yaml');
	const seen = new Set<string>();
	return names.map((name) => {
		const { text, bytes } = readWithBytes(name === '-' ? 0 : name);
		const path = name !== '-' && statSync(name).isFile() ? realpathSync(name) : undefined;
		if (seen.has(path ?? name)) throw new UsageError(`you've named ${name} twice. Name each stack file once`);
		seen.add(path ?? name);
		return { name, text, bytes, path };
	});
}

/**
 * Restores the original file's byte order mark and line endings in `changed`. Added lines use the ending of the
 * previous line.
 */
function restoreLineEndings({ bytes, text }: SavedSource, changed: string): string {
	const exact = decodeVerbatim(bytes);
	const ends: readonly string[] = exact.match(/(?<!\r)\r+\n|[\r\n]/g) ?? [];
	const pieces = [exact.startsWith('\ufeff') ? '\ufeff' : ''];
	let [next, end] = [0, ends[0] ?? '\n'];
	for (const { added, removed, value } of diffArrays(text.split('\n'), changed.split('\n')))
		for (const line of value) {
			if (!added) end = ends[next++] ?? end;
			if (!removed) pieces.push(line, end);
		}
	return pieces.slice(0, -1).join('');
}

function encoded(file: SavedSource, changed: string): Buffer {
	return inEncodingOf(file.bytes, restoreLineEndings(file, changed));
}

/** Returns `path` relative to `folder`, with forward slashes, or undefined if it's outside the folder. */
export function pathInside(folder: string, path: string): string | undefined {
	const inside = relative(folder, path);
	return inside.split(sep)[0] === '..' || isAbsolute(inside) ? undefined : inside.replaceAll(sep, '/');
}

/** Returns a unified diff of the changes, and notes on how to apply it. */
export function diffOf(files: readonly SavedSource[], after: readonly Source[]): { diff: string; notes: string[] } {
	const changed = files.filter(({ text }, i) => text !== after[i]!.text);
	// Find a folder that contains all changed files, because `git apply` and `patch` reject paths with `..`.
	let folder = process.cwd();
	const isOutside = ({ path }: SavedSource): boolean => path !== undefined && pathInside(folder, path) === undefined;
	if (changed.some(isOutside)) folder = dirname(changed.find(isOutside)!.path!);
	while (changed.some(isOutside) && folder !== dirname(folder)) folder = dirname(folder);
	const diff = unifiedDiff(
		files.map(({ name, path, bytes }) => ({
			name: (path && pathInside(folder, path)) ?? name,
			text: decodeVerbatim(bytes)
		})),
		files.map((file, i) => ({ name: file.name, text: restoreLineEndings(file, after[i]!.text) }))
	);
	const notes = changed
		.filter(({ bytes }) => isUtf16(bytes))
		.map(({ name }) => `${name} is in UTF-16, so "git apply" and "patch" can't change it. Use --fix`);
	return { diff, notes: folder === process.cwd() ? notes : [...notes, `apply this diff in ${folder}`] };
}

/**
 * Writes the changed files, and rolls all of them back on error. Writing in place preserves owners, modes and links.
 * @throws InputError
 */
export function writeStackFiles(files: readonly SavedSource[], after: readonly Source[]): void {
	for (const { name, bytes } of files)
		if (Buffer.compare(readWithBytes(name).bytes, bytes) !== 0)
			throw new InputError(`${name} has changed since the drill began, so nothing was written. Run it again`);
	const opened = new Map<number, SavedSource>();
	let current = '';
	try {
		for (const [i, file] of files.entries()) {
			if (file.text === after[i]!.text) continue;
			current = file.name;
			const descriptor = openSync(file.name, 'r+');
			opened.set(descriptor, file);
			overwrite(descriptor, encoded(file, after[i]!.text));
		}
	} catch (error) {
		for (const [descriptor, { bytes }] of opened) overwrite(descriptor, bytes);
		throw fileError('write', current, error);
	} finally {
		for (const descriptor of opened.keys()) closeSync(descriptor);
	}
}

/**
 * Overwrites a file, and only truncates it afterwards, so that the old content can be restored even if the disk is
 * full.
 */
function overwrite(descriptor: number, bytes: Uint8Array): void {
	for (let done = 0; done < bytes.length;) done += writeSync(descriptor, bytes, done, bytes.length - done, done);
	ftruncateSync(descriptor, bytes.length);
}
