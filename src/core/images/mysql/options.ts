import type { Files } from '../../sim/fs/files.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';

const FILES = ['/etc/my.cnf', '/etc/mysql/my.cnf'];
const DIRECTORIES = ['/etc/mysql/conf.d', '/etc/mysql/mysql.conf.d', '/etc/mysql/mariadb.conf.d', '/etc/my.cnf.d'];
const SERVER_GROUPS = /^\[(mysqld|server|mariadb|mariadbd|galera|client-server)\]/;

/**
 * Reads the server's options from its configuration files, then from the command line, which takes precedence.
 * Underscores in names become dashes, and flags get the value ''.
 */
export function readServerOptions({ argv, machine: { files } }: ContainerSys): Map<string, string> {
	const options = new Map<string, string>();
	const set = (text: string): void => {
		const [name = '', ...value] = text.split('=');
		options.set(name.trim().replaceAll('_', '-'), value.join('=').trim());
	};
	for (const path of configFiles(files)) {
		let isForServer = false;
		for (const whole of files.read(path).split('\n')) {
			const line = whole.replace(/#.*/, '').trim();
			if (line.startsWith('[')) isForServer = SERVER_GROUPS.test(line);
			else if (isForServer && /^\w/.test(line)) set(line);
		}
	}
	// Accept both `--port 3307` and `--port=3307`.
	const words = argv.slice(1);
	for (const [i, word] of words.entries()) {
		if (!word.startsWith('-')) continue;
		const value = word.includes('=') || words[i + 1]?.startsWith('-') ? undefined : words[i + 1];
		set(
			word
				.replace(/^-P=?(?=.)/, 'port=')
				.replace(/^-P$/, 'port')
				.replace(/^--?/, '') + (value === undefined ? '' : `=${value}`)
		);
	}
	return options;
}

function configFiles(files: Files): string[] {
	const included = DIRECTORIES.filter((path) => files.isDirectory(path) && files.canAccess(path, 'read')).flatMap(
		(path) => files.list(path).map((name) => `${path}/${name}`)
	);
	return [...FILES, ...included].filter(
		(path) => path.endsWith('.cnf') && !files.isDirectory(path) && files.canAccess(path, 'read')
	);
}
