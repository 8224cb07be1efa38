import type { FilesystemChange } from '../../../api/wire/container.ts';
import { compareBytes } from '../../../api/compact.ts';
import type { Files } from '../../../sim/fs/files.ts';
import { byteLength } from '../../../sim/utf8.ts';
import { packTree, type TarEntry } from '../../../formats/tar.ts';
import type { ContainerRecord } from '../record.ts';
import { standIns, WHITEOUT } from '../../images/layer.ts';
import type { StoredImage } from '../../images/images.ts';

/** The API's numeric codes for file system changes. */
const [CHANGED, ADDED, DELETED] = [0, 1, 2] as const;
const COMPARED_FIELDS = ['kind', 'content', 'target', 'mode', 'uid', 'gid'] as const;

/** Files that the engine manages. They aren't part of the container's writable layer. */
export const ENGINE_MANAGED_FILES: readonly string[] = ['/etc/hosts', '/etc/hostname', '/etc/resolv.conf'];

/** Returns the changes to a container's file system, for `docker diff`. Mount points that runc created are included. */
export function changesOf(record: ContainerRecord): FilesystemChange[] {
	const [before, now] = [entriesOf(record.baseline()), entriesOf(record.files)];
	const changed = new Map<string, 0 | 1 | 2>();
	for (const [path, entry] of now) {
		const old = before.get(path);
		if (!old) changed.set(path, ADDED);
		else if (COMPARED_FIELDS.some((field) => old[field] !== entry[field])) changed.set(path, CHANGED);
	}
	for (const path of before.keys()) if (!now.has(path)) changed.set(path, DELETED);
	for (const path of ENGINE_MANAGED_FILES) changed.delete(path);
	for (const path of [...changed.keys()]) {
		for (let parent = path.replace(/\/[^/]*$/, ''); parent !== ''; parent = parent.replace(/\/[^/]*$/, '')) {
			if (!changed.has(parent)) changed.set(parent, CHANGED);
		}
	}
	return [...changed].sort(([a], [b]) => compareBytes(a, b)).map(([Path, Kind]) => ({ Path, Kind }));
}

/** Returns the size of the container's writable layer, for `docker ps --size`. */
export function writtenBytes(record: ContainerRecord): number {
	return changedLayer(record).reduce((sum, { content }) => sum + byteLength(content), 0);
}

/** Returns the container's writable layer as tar entries, with whiteouts for deleted files. */
export function changedLayer(record: ContainerRecord): TarEntry[] {
	const changes = changesOf(record);
	const entries = entriesOf(record.files);
	const deleted = new Set(changes.filter(({ Kind }) => Kind === DELETED).map(({ Path }) => Path));
	return changes.flatMap(({ Path: path, Kind: kind }) => {
		const parent = path.replace(/\/[^/]*$/, '');
		if (kind !== DELETED) return [entries.get(path)!];
		// Skip files in a deleted directory, because the directory's whiteout covers them.
		if (deleted.has(parent)) return [];
		const name = `${parent.slice(1)}${parent === '' ? '' : '/'}${WHITEOUT}${path.slice(parent.length + 1)}`;
		return [{ name, kind: 'file' as const, mode: 0, mtimeMs: 0, content: '', target: '' }];
	});
}

/**
 * Returns a container's flattened file system, for `docker export`. Mount points and engine-managed files such as
 * /etc/hosts are empty.
 */
export function exportedFiles(record: ContainerRecord, image: StoredImage | undefined): TarEntry[] {
	const entries = new Map<string, TarEntry>();
	const put = (entry: TarEntry): void => void entries.set(entry.name, entry);
	if (image) for (const entry of standIns(image.source)) put(entry);
	put({ name: '.dockerenv', kind: 'file', mode: 0o755, mtimeMs: record.createdMs, content: '', target: '' });
	for (const [path, entry] of entriesOf(record.files)) {
		if (ENGINE_MANAGED_FILES.includes(path)) put({ ...entry, mode: 0o755, content: '' });
		else put(entry);
	}
	return [...entries.values()].sort((a, b) => compareBytes(a.name, b.name));
}

/** Returns a tar entry for every file, keyed by absolute path. */
function entriesOf(files: Files): Map<string, TarEntry> {
	const entries = files.list('/').flatMap((name) => packTree(files, `/${name}`, name));
	return new Map(entries.map((entry) => [`/${entry.name.replace(/\/$/, '')}`, entry]));
}
