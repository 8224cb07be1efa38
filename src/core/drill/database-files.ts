import type { ServiceConfig } from '../docker/compose/types.ts';
import { absolutePath } from '../sim/files.ts';

/** The file of an embedded database, such as SQLite. */
export interface DatabaseFile {
	/** The variable that names it, or 'command'. */
	setting: string;
	written: string;
	/** Where it may be in the container; empty if that depends on the image's working directory. */
	paths: string[];
	/** Other files that end in `.db` may only be read. */
	isSqlite: boolean;
}

const SQLITE_URL = /\bsqlite3?(?:\+\w+)?:(?:\/\/)?(?!file:)(\/*[\w.][\w./-]*)(?=$|[?;\s])/i;
const FILE = /(?:^|[=\s]|\bfile:(?:\/\/)?)(\.{0,2}\/[\w./-]+\.(?:db3?|sqlite3?))(?=$|[?;\s])/i;

/** The database files that a service's variables and command name. */
export function databaseFilesOf({ environment, command = [], working_dir: folder }: ServiceConfig): DatabaseFile[] {
	return [...(environment ?? []), ['command', command.join(' ')] as const].flatMap(([setting, value]) => {
		const text = value ?? '';
		const written = (SQLITE_URL.exec(text) ?? FILE.exec(text))?.[1]?.replace(/^\/(?=[/.])/, '');
		if (written === undefined) return [];
		const isAbsolute = written.startsWith('/');
		// After three slashes, SQLAlchemy reads a relative path, and most other libraries an absolute one.
		const mayBeRelative = !isAbsolute || /sqlite[\w+]*:\/{3}\w/i.test(text);
		const bases = !mayBeRelative ? ['/'] : folder === undefined ? [] : isAbsolute ? ['/', folder] : [folder];
		const paths = bases.map((base) => absolutePath(base, `./${written}`));
		return { setting, written, paths, isSqlite: /sqlite/i.test(`${setting} ${text}`) };
	});
}
