import type { Files } from '../../sim/fs/files.ts';
import type { FileInode, Inode } from '../../sim/fs/filesystem.ts';
import type { VolumeContent } from '../../trace-events.ts';
import { parseJson } from '../../formats/lenient.ts';

/** Marker files that identify a database directory before it contains any data. */
const MARKER_FILES = new Map<string, VolumeContent['unit']>([
	['PG_VERSION', 'tables'],
	['ibdata1', 'tables'],
	['WiredTiger', 'documents']
]);

const REDIS_HEADER = /^REDIS\d*\n/;

/** The original content of files copied from an image, to detect later changes. */
const copied = new WeakMap<FileInode, string>();
/** Caches parsed database files until their content changes. */
const parsed = new WeakMap<FileInode, { text: string; content: VolumeContent | undefined }>();

/** Notes that the files in a directory have just been copied from an image. */
export function markAsCopied(directory: Inode): void {
	for (const [, file] of filesIn(directory)) copied.set(file, file.content);
}

/** Summarises a directory's data as a count of tables, documents, keys, posts or files. Takes no virtual time. */
export function contentOf(directory: Inode | undefined): VolumeContent {
	const files = directory ? filesIn(directory) : [];
	// Check .aof before .rdb, because Redis prefers its append-only file to its snapshot.
	const database = ['swarmlab.json', '.aof', '.rdb']
		.flatMap((ending) => files.filter(([name]) => name.endsWith(ending)))
		.map(([, file]) => databaseIn(file))
		.find((content) => content !== undefined);
	if (database) return database;
	const settingUp = files.map(([name]) => MARKER_FILES.get(name)).find((unit) => unit !== undefined);
	if (settingUp) return { unit: settingUp, count: 0, ...(settingUp === 'tables' && { rows: 0 }) };
	const isOfImage = files.length > 0 && files.every(([, file]) => copied.get(file) === file.content);
	return { unit: 'files', count: files.length, ...(isOfImage && { isOfImage }) };
}

/**
 * Lists a directory's database rows, documents or keys, or else its files, so that it can be compared with a backup.
 */
export function recordsOf(directory: Inode | undefined): string[] {
	const { unit } = contentOf(directory);
	return (directory ? filesIn(directory) : []).flatMap(([name, file]) => {
		if (unit === 'files') return `${name}\n${file.content}`;
		if (!databaseIn(file)) return [];
		const data: unknown = JSON.parse(file.content.replace(REDIS_HEADER, ''));
		const tables = entriesOf(unit === 'keys' ? data : fieldOf(data, 'databases')).flatMap(([, one]) => entriesOf(one));
		return tables.flatMap(([key, table]) => {
			// For WordPress, skip tables without posts, since they only hold settings.
			if (unit === 'posts' && postsIn(table) === 0) return [];
			const rows = unit === 'keys' ? [table] : listOf(fieldOf(table, 'rows') ?? table);
			return rows.map((row) => JSON.stringify([key, row]));
		});
	});
}

/** Finds an inode on the host's root file system, without following links or mounts. */
export function inodeAt(files: Files, path: string): Inode | undefined {
	let inode: Inode | undefined = files.filesystem.root;
	for (const name of path.split('/').filter((part) => part !== ''))
		inode = inode?.kind === 'directory' ? inode.entries.get(name) : undefined;
	return inode;
}

function filesIn(directory: Inode): [name: string, file: FileInode][] {
	const files: [string, FileInode][] = [];
	// The set acts as a work queue, because iteration also visits items added during the loop.
	const inodes = new Set([directory]);
	for (const inode of inodes) {
		if (inode.kind !== 'directory') continue;
		for (const [name, child] of inode.entries) {
			if (child.kind === 'file') files.push([name, child]);
			else inodes.add(child);
		}
	}
	return files;
}

function databaseIn(file: FileInode): VolumeContent | undefined {
	const text = file.content;
	if (parsed.get(file)?.text !== text) parsed.set(file, { text, content: readDatabase(text) });
	return parsed.get(file)!.content;
}

/**
 * Summarises a file written by a simulated database or by Redis (see core/images). Returns undefined if the file is
 * corrupt.
 */
function readDatabase(text: string): VolumeContent | undefined {
	const [header = ''] = REDIS_HEADER.exec(text) ?? [];
	const data = parseJson(text.slice(header.length));
	if (data === undefined) return undefined;
	if (header !== '') return { unit: 'keys', count: entriesOf(data).flatMap(([, keys]) => entriesOf(keys)).length };
	const databases = fieldOf(data, 'databases');
	if (databases === undefined) return undefined;
	const tables = entriesOf(databases).flatMap(([, database]) => entriesOf(database));
	// Only MongoDB's files have a `version` field. Its collections are plain arrays.
	if (fieldOf(data, 'version') !== undefined)
		return { unit: 'documents', count: tables.flatMap(([, documents]) => listOf(documents)).length };
	const rows = tables.reduce((sum, [, table]) => sum + listOf(fieldOf(table, 'rows')).length, 0);
	const posts = tables.reduce((sum, [, table]) => sum + postsIn(table), 0);
	return posts > 0 ? { unit: 'posts', count: posts } : { unit: 'tables', count: tables.length, rows };
}

/**
 * Counts the WordPress posts in a table, excluding pages. The table is recognised by its `post_type` column, because
 * its name prefix varies.
 */
function postsIn(table: unknown): number {
	const type = listOf(fieldOf(table, 'columns')).findIndex((column) => fieldOf(column, 'name') === 'post_type');
	return type < 0 ? 0 : listOf(fieldOf(table, 'rows')).filter((row) => listOf(row)[type] === 'post').length;
}

const entriesOf = (value: unknown): [string, unknown][] =>
	typeof value === 'object' && value !== null ? Object.entries(value) : [];
const fieldOf = (value: unknown, name: string): unknown => entriesOf(value).find(([key]) => key === name)?.[1];
const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
