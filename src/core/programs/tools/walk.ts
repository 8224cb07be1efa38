import { FileError, type Stat } from '../../sim/fs/files.ts';
import { nested, work, type Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import { absolute } from '../common/input.ts';

export interface Entry {
	/** The path for display, which starts with the path that the user typed. */
	path: string;
	stat: Stat;
	depth: number;
}

interface Walker {
	/** Called for each entry before its children. Return false to skip a directory's contents. */
	enter(entry: Entry): Process<boolean>;
	leave?(entry: Entry): Process<void>;
	fail(path: string, error: FileError, isListing: boolean): Process<void>;
}

/** Walks a directory tree depth-first, without following symlinks. */
export function* walk(sys: Sys, path: string, walker: Walker, depth = 0): Process<void> {
	const { files } = sys.machine;
	const attempt = function* <T>(isListing: boolean, run: () => T): Process<T | undefined> {
		try {
			return run();
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			yield* walker.fail(path, error, isListing);
			return undefined;
		}
	};
	yield* work(2);
	const stat = yield* attempt(false, () => files.stat(absolute(sys, path), { follow: false }));
	if (!stat) return;
	const entry = { path, stat, depth };
	if ((yield* walker.enter(entry)) && stat.kind === 'directory') {
		for (const name of (yield* attempt(true, () => files.list(absolute(sys, path)))) ?? [])
			yield* nested(walk(sys, `${path.replace(/\/$/, '')}/${name}`, walker, depth + 1));
	}
	if (walker.leave) yield* walker.leave(entry);
}
