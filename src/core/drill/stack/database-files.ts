import type { ServiceConfig } from '../../docker/compose/types.ts';
import { absolutePath } from '../../sim/fs/paths.ts';

/** The file of an embedded database, such as SQLite. */
export interface DatabaseFile {
	/** The environment variable that contains the file's path, or 'command' if the path is in the service's command. */
	setting: string;
	written: string;
	/**
	 * Possible absolute paths of the file in the container. Empty if the path depends on the image's working directory.
	 */
	paths: string[];
	/** True if the setting mentions SQLite. Other `.db` files may be read-only data. */
	isSqlite: boolean;
}

const SQLITE_URL = /\bsqlite3?(?:\+\w+)?:(?:\/\/)?(?!file:)(\/*[\w.][\w./-]*)(?=$|[?;\s])/i;
const FILE = /(?:^|[=\s]|\bfile:(?:\/\/)?)(\.{0,2}\/[\w./-]+\.(?:db3?|sqlite3?))(?=$|[?;\s])/i;

/** Returns the database files mentioned in a service's environment variables and command. */
export function databaseFilesOf({ environment, command = [], working_dir: folder }: ServiceConfig): DatabaseFile[] {
	return [...(environment ?? []), ['command', command.join(' ')] as const].flatMap(([setting, value]) => {
		const text = value ?? '';
		const written = (SQLITE_URL.exec(text) ?? FILE.exec(text))?.[1]?.replace(/^\/(?=[/.])/, '');
		if (written === undefined) return [];
		const isAbsolute = written.startsWith('/');
		// `sqlite:///name` is ambiguous: SQLAlchemy reads it as a relative path, and most other libraries as an absolute
		// path.
		const mayBeRelative = !isAbsolute || /sqlite[\w+]*:\/{3}\w/i.test(text);
		const bases = !mayBeRelative ? ['/'] : folder === undefined ? [] : isAbsolute ? ['/', folder] : [folder];
		const paths = bases.map((base) => absolutePath(base, `./${written}`));
		return { setting, written, paths, isSqlite: /sqlite/i.test(`${setting} ${text}`) };
	});
}
