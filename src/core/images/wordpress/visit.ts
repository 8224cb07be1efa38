import type { Files } from '../../sim/fs/files.ts';
import type { Process } from '../../sim/process.ts';
import type { HttpRequest } from '../../formats/http/server.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import type { Config } from './config.ts';
import type { Database } from './database.ts';

/** One run of one of WordPress's scripts. */
export interface Run {
	world: ContainerSys;
	/** As the web server sees them. */
	files: Files;
	/** The document root. */
	root: string;
	/** '/wp-admin/index.php' */
	script: string;
	request: HttpRequest;
	/** Writes to Apache's error log. */
	warn: (text: string) => Process<void>;
}

/** A run with what the request says. */
export interface Visit extends Run {
	query: ReadonlyMap<string, string>;
	/** The fields of a POST request. */
	form: ReadonlyMap<string, string>;
	/** As the visitor has typed it: 'http://localhost:8080' */
	origin: string;
}

/** A visit that has reached the database. */
export interface SiteVisit extends Visit {
	config: Config;
	database: Database;
	title: string;
	/** The addresses that the site remembers from its installation: for its pages, and for its login and dashboard. */
	home: string;
	siteUrl: string;
}
