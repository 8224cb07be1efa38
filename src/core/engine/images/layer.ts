import type { Files } from '../../sim/fs/files.ts';
import { byteLength } from '../../sim/utf8.ts';
import type { TarEntry } from '../../formats/tar.ts';
import type { ContainerProgram } from '../runtime/program.ts';
import { accountFiles, ownedDirectories } from './accounts.ts';
import { releaseFiles } from './release.ts';
import type { ImageLayer, ImageSource } from './source.ts';
import type { Registry } from '../registry/registry.ts';

/**
 * Matches a one-line stub file that represents content we don't store, such as a binary, and records its real size.
 * Stubs keep the archives of `docker save` and `docker export` small but loadable.
 */
const STAND_IN = /^#!swarmlab (userland|command|program|content|missing) (\S*) (\d+)\n$/;

type StandIn = { kind: 'userland' | 'command' | 'program' | 'content' | 'missing'; what: string; bytes: number };

function standIn(name: string, { kind, what, bytes }: StandIn): TarEntry {
	const content = `#!swarmlab ${kind} ${what} ${bytes}\n`;
	return { name, kind: 'file', mode: 0o755, mtimeMs: 0, content, target: '' };
}

/** Returns the stub file that marks an image as incomplete and lists its missing programs (see unfinished.ts). */
export function missingEntry(programs: readonly string[]): TarEntry {
	return standIn('.missing', { kind: 'missing', what: [...new Set(programs)].join(','), bytes: 0 });
}

function readStandIn(entry: TarEntry): StandIn | undefined {
	const match = entry.kind === 'file' ? STAND_IN.exec(entry.content) : null;
	return match ? { kind: match[1] as StandIn['kind'], what: match[2]!, bytes: Number(match[3]) } : undefined;
}

const DIRECTORIES = ['bin', 'dev', 'etc', 'home', 'opt', 'proc', 'root', 'run', 'srv', 'sys', 'tmp', 'usr', 'var'];

/** The binary whose presence identifies each userland. */
const USERLANDS = { busybox: 'bin/busybox', debian: 'bin/bash' } as const;

/** Returns a layer's tar entries. For simulated registry images, they're generated from the image definition. */
export function layerEntries(source: ImageSource, index: number): readonly TarEntry[] {
	const layer = source.layers[index]!;
	if (layer.entries) return layer.entries;
	const files = new Map<string, TarEntry>();
	const put = (entry: TarEntry): void => void files.set(entry.name, entry);
	if (index === 0) for (const directory of baseDirectories(source)) put(directoryEntry(`${directory}/`));
	if (index === source.layers.length - 1) for (const entry of ownFiles(source)) put(entry);
	const written = [...files.values()].reduce((sum, { content }) => sum + byteLength(content), 0);
	// Assign the layer's remaining size to its first program stub.
	let bytes = Math.max(0, layer.unpacked - written);
	for (const [name, kind, what] of programsOf(source, index)) {
		put(standIn(name, { kind, what, bytes }));
		bytes = 0;
	}
	if (bytes > 0) {
		const what = encodeURIComponent(layer.createdBy + (layer.content ?? ''));
		put(standIn('.content', { kind: 'content', what, bytes }));
	}
	return [...files.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
}

function baseDirectories({ userland }: ImageSource): readonly string[] {
	return userland === 'none' ? ['dev', 'etc', 'proc', 'sys'] : DIRECTORIES;
}

function* ownFiles(source: ImageSource): Iterable<TarEntry> {
	const all = {
		...accountFiles(source),
		...source.files
	};
	for (const [path, content] of Object.entries(all)) {
		const name = path.replace(/^\//, '');
		if (name.endsWith('/')) yield directoryEntry(name);
		else yield { name, kind: 'file', mode: 0o644, mtimeMs: 0, content, target: '' };
	}
	for (const { path, mode, owner } of ownedDirectories(source))
		yield { ...directoryEntry(`${path.replace(/^\/|\/$/g, '')}/`), mode, ...owner };
}

function* programsOf(
	source: ImageSource,
	index: number
): Iterable<[name: string, kind: StandIn['kind'], what: string]> {
	const { userland, config } = source;
	if (index === 0 && userland !== 'none') yield [USERLANDS[userland], 'userland', userland];
	if (index !== source.layers.length - 1) return;
	const words = [...(config.entrypoint ?? []), ...(config.cmd ?? [])];
	const otherwise = userland === 'none' ? '/' : '/usr/local/bin/';
	for (const program of Object.keys(source.programs)) {
		const path = words.find((word) => word.startsWith('/') && word.endsWith(`/${program}`)) ?? otherwise + program;
		yield [path.slice(1), 'program', `${encodeURIComponent(sourceKey(source))}/${encodeURIComponent(program)}`];
	}
	for (const command of source.also ?? []) yield [`usr/bin/${command}`, 'command', command];
}

/** Returns the paths of a program's stub files in the layers of a locally created image. */
export function programStubs({ layers }: ImageSource, program: string): string[] {
	return layers
		.flatMap(({ entries = [] }) => entries)
		.filter((entry) => entry.name.endsWith(program) && readStandIn(entry)?.kind === 'program')
		.map(({ name }) => `/${name}`);
}

/** Returns the key by which a program stub refers to the image that provides the program. */
export function sourceKey({ registry = '', name, content }: ImageSource): string {
	return `${registry}/${name}@${content}`;
}

function directoryEntry(name: string): TarEntry {
	return { name, kind: 'directory', mode: 0o755, mtimeMs: 0, content: '', target: '' };
}

/** Returns a layer's size on disk. A stub file counts as the size that it represents. */
export function unpackedBytes(entries: readonly TarEntry[]): number {
	return entries.reduce((sum, entry) => sum + (readStandIn(entry)?.bytes ?? byteLength(entry.content)), 0);
}

export type Userland = Pick<
	ImageSource,
	'programs' | 'anyProgram' | 'anyTool' | 'userland' | 'isRedHat' | 'also' | 'baseName' | 'releaseFiles' | 'missing'
>;

/** Determines the userland and programs of an image from its layers. */
export function userlandOf(layers: readonly (readonly TarEntry[])[], registry: Registry): Userland {
	const programs: Record<string, ContainerProgram> = {};
	const also = new Set<string>();
	let userland: ImageSource['userland'] = 'none';
	let missing: string[] | undefined;
	for (const entry of layers.flat()) {
		const found = readStandIn(entry);
		if (found?.kind === 'missing') missing = found.what.split(',').filter((name) => name !== '');
		if (found?.kind === 'userland') userland = found.what === 'busybox' ? 'busybox' : 'debian';
		if (found?.kind === 'command') also.add(found.what);
		if (found?.kind === 'program') {
			const [key = '', name = ''] = found.what.split('/').map(decodeURIComponent);
			const program = registry.program(key, name);
			if (program) programs[name] = program;
		}
		if (found || userland !== 'none') continue;
		// Archives from real Docker have no stubs, so detect the userland from its shell binary.
		const path = entry.name.replace(/^(\.?\/)+/, '');
		if (/^(usr\/)?bin\/busybox$/.test(path)) userland = 'busybox';
		else if (/^(usr\/)?bin\/(ba|da)?sh$/.test(path) && entry.kind === 'file') userland = 'debian';
	}
	return { programs, userland, ...(also.size > 0 && { also: [...also].sort() }), ...(missing && { missing }) };
}

/** Returns the stub files of all layers. They aren't in a container's file system, so `docker export` adds them. */
export function standIns(source: ImageSource): TarEntry[] {
	const found = new Map<string, TarEntry>();
	source.layers.forEach((_, i) => {
		for (const entry of layerEntries(source, i)) if (readStandIn(entry)) found.set(entry.name, entry);
	});
	return [...found.values()];
}

/** File name prefix that marks a file as deleted in a layer. Source: OCI image-spec, layer.md. */
export const WHITEOUT = '.wh.';

/** Extracts an image's layers into `files`, bottom layer first. */
export function applyLayers(files: Files, source: ImageSource): void {
	for (const [path, content] of Object.entries(releaseFiles(source)))
		if (!files.exists(path)) files.write(path, content);
	for (const { entries } of source.layers) if (entries) applyLayer(files, entries);
}

function applyLayer(files: Files, entries: NonNullable<ImageLayer['entries']>): void {
	for (const entry of entries) {
		const path = `/${entry.name.replace(/^(\.?\/)+/, '').replace(/(?<!\/)\/+$/, '')}`;
		if (path === '/' || readStandIn(entry)) continue;
		const parent = path.replace(/\/[^/]*$/, '');
		const base = path.slice(parent.length + 1);
		if (base.startsWith(WHITEOUT)) {
			const gone = `${parent}/${base.slice(WHITEOUT.length)}`;
			removeTree(files, gone);
			continue;
		}
		if (parent !== '') files.mkdir(parent, { parents: true });
		if (entry.kind !== 'directory' || files.kindOf(path) !== 'directory') removeTree(files, path);
		if (entry.kind === 'directory') files.mkdir(path, { parents: true, mode: entry.mode });
		else if (entry.kind === 'symlink') files.symlink(entry.target, path);
		else {
			files.write(path, entry.content, entry.mode);
			files.touch(path, entry.mtimeMs);
		}
		files.chown(path, { uid: entry.uid ?? 0, gid: entry.gid ?? 0 }, { follow: false });
		// Skip entries generated by `directoryEntry`, whose default mode would overwrite the real one.
		if (entry.kind === 'directory' && (entry.mtimeMs !== 0 || entry.mode !== 0o755)) files.chmod(path, entry.mode);
	}
}

function removeTree(files: Files, path: string): void {
	if (files.kindOf(path)) files.removeTree(path);
}
