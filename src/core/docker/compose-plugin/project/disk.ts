import { FileError, type Files } from '../../../sim/fs/files.ts';
import { absolutePath } from '../../../sim/fs/paths.ts';
import { requireMemory } from '../../../sim/limits/limits.ts';
import { spend } from '../../../sim/process.ts';
import { CliError } from '../../errors.ts';

/** Extra bytes charged for every file read, so that runaway includes hit the memory limit. */
const FILE_OVERHEAD = 1 << 16;

/** Reads a project's files by absolute path. */
export class Disk {
	private size = 0;

	constructor(
		private readonly files: Files,
		/** The buffered contents of stdin and `<(…)` pipes, which can only be read once. */
		private readonly piped: ReadonlyMap<string, string>
	) {}

	has(path: string): boolean {
		return this.piped.has(path) || (this.files.exists(path) && !this.files.isDirectory(path));
	}

	/** Returns a file's text. @throws CliError with a Go-style message */
	read(path: string): string {
		try {
			const text = this.piped.get(path) ?? this.files.read(path);
			requireMemory((this.size += text.length + FILE_OVERHEAD));
			spend(text.length >> 6);
			return text;
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			throw new CliError(`${error.code === 'EISDIR' ? 'read' : 'open'} ${path}: ${error.text.toLowerCase()}`);
		}
	}
}

export function directoryOf(path: string): string {
	return absolutePath(path, '..');
}
