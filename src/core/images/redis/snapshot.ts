import { isOlder } from '../../era/api-version.ts';
import { unlessFileError, type Files } from '../../sim/fs/files.ts';
import { joinPath, parentPath } from '../../sim/fs/paths.ts';
import type { Keys } from './commands.ts';
import { parseJson } from '../../formats/lenient.ts';

/**
 * Each RDB format number with the first Redis version that writes it, newest first. Valkey 8 uses the same format as
 * Redis 7.2.
 */
const FORMATS: readonly (readonly [version: string, format: number])[] = [
	['8.8', 14],
	['8.6', 13],
	['7.4', 12],
	['7.2', 11],
	['7.0', 10],
	['5.0', 9],
	['4.0', 8]
];

export function formatOf(version: string): number {
	return FORMATS.find(([since]) => !isOlder(version, since))?.[1] ?? 7;
}

/**
 * Redis persistence: the RDB snapshot, written periodically and at shutdown, and the append-only file, written on every
 * change. Both contain JSON instead of the real formats.
 */
export class Snapshot {
	constructor(
		private readonly files: Files,
		private readonly config: ReadonlyMap<string, string>,
		private readonly format: number
	) {}

	get isAppendOnly(): boolean {
		return this.config.get('appendonly') === 'yes';
	}

	get savesOnShutdown(): boolean {
		return this.config.get('save') !== '';
	}

	/**
	 * Loads the saved keys. Like Redis, it ignores the snapshot if the append-only file is enabled.
	 * @returns the keys, the file's format number if that is too new, the reason why a snapshot can't be read, or
	 * undefined if there's no usable file
	 */
	load(): Keys | number | 'Permission denied' | 'Invalid argument' | undefined {
		const path = this.isAppendOnly ? this.aofPath : this.path;
		if (!this.files.exists(path)) return undefined;
		const text = unlessFileError(() => this.files.read(path)) ?? '';
		if (!this.isAppendOnly && !this.files.canAccess(path, 'read')) return 'Permission denied';
		if (!this.isAppendOnly && text !== '' && !text.startsWith('REDIS')) return 'Invalid argument';
		const format = Number(/^REDIS(\d*)/.exec(text)?.[1]);
		return format > this.format ? format : (parseJson(text.replace(/^REDIS\d*\n/, '')) as Keys | undefined);
	}

	save(keys: Keys): void {
		const { files, path } = this;
		// Redis renames a new file over the old one, so the directory's permissions count, and the old file's don't.
		const isOwn = (): boolean => files.stat(path).uid === files.user.uid && files.canAccess(path, 'write');
		if (files.exists(path) && !(isOwn() && files.canAccess(parentPath(path), 'write'))) files.unlink(path);
		this.write(path, keys);
	}

	append(keys: Keys): void {
		this.write(this.aofPath, keys);
	}

	/**
	 * Returns when the next snapshot is due, or undefined if none is. For example, `save 300 100` means 300 seconds after
	 * the last snapshot, given at least 100 changes.
	 */
	dueMs(changes: number, lastSaveMs: number): number | undefined {
		const numbers = (this.config.get('save') ?? '').split(' ').map(Number);
		const due: number[] = [];
		for (let i = 0; i + 1 < numbers.length; i += 2)
			if (changes >= numbers[i + 1]!) due.push(lastSaveMs + numbers[i]! * 1000);
		return due.length === 0 ? undefined : Math.min(...due);
	}

	private get path(): string {
		return joinPath(this.config.get('dir')!, this.config.get('dbfilename')!);
	}

	private get aofPath(): string {
		return joinPath(this.config.get('dir')!, `${this.config.get('appenddirname')}/appendonly.aof`);
	}

	private write(path: string, keys: Keys): void {
		this.files.mkdir(path.slice(0, path.lastIndexOf('/')), { parents: true });
		this.files.write(path, `REDIS${String(this.format).padStart(4, '0')}\n${JSON.stringify(keys)}\n`);
	}
}
