import type { Files } from '../../sim/fs/files.ts';
import type { Process } from '../../sim/process.ts';
import type { HttpRequest } from '../../formats/http/server.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import type { Config } from './config.ts';
import type { Database } from './database.ts';

/** The parameters for running a WordPress script. */
export interface ScriptContext {
	sys: ContainerSys;
	/** The file system, accessed as the web server's user. */
	files: Files;
	/** The document root. */
	root: string;
	/** The script's path under the document root, such as '/wp-admin/index.php'. */
	script: string;
	request: HttpRequest;
	/** Writes to Apache's error log. */
	warn: (text: string) => Process<void>;
}

/** A script's context, extended with the parsed request. */
export interface RequestContext extends ScriptContext {
	query: ReadonlyMap<string, string>;
	/** The fields of a POST request. */
	form: ReadonlyMap<string, string>;
	/** The origin that the client requested, such as 'http://localhost:8080'. */
	origin: string;
}

/** A request's context, extended with the database connection and the site's settings. */
export interface SiteContext extends RequestContext {
	config: Config;
	database: Database;
	title: string;
	/**
	 * The base URL of the public pages. `siteUrl` is the base URL for login and admin pages. Both are saved during
	 * installation.
	 */
	home: string;
	siteUrl: string;
}
