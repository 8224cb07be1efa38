import { isOlder } from '../../era/api-version.ts';
import { FileError, type Files } from '../../sim/fs/files.ts';
import { joinPath, parentPath } from '../../sim/fs/paths.ts';
import type { Process } from '../../sim/process.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { filesAsUser } from '../common/service-account.ts';
import { dockerConfig } from './config.ts';

/** The placeholder content of WordPress's PHP files. A file with this content is handled by site.ts. */
export const SCRIPT_MARK = '<?php // Swarmlab simulates this part of WordPress.\n';
export const VERSION_FILE = 'wp-includes/version.php';

const SCRIPTS = [
	...'index wp-comments-post wp-config-docker wp-cron wp-load wp-login wp-settings xmlrpc'.split(' '),
	...'admin-ajax edit index install options-general plugins post post-new setup-config themes upload users'
		.split(' ')
		.map((name) => `wp-admin/${name}`),
	...['', 'plugins/', 'themes/'].map((directory) => `wp-content/${directory}index`)
];
/**
 * Static files that health checks often request, because they work without a database. They contain placeholder text.
 */
const STATIC_FILES = [
	'readme.html',
	'license.txt',
	'wp-admin/images/wordpress-logo.svg',
	'wp-includes/images/blank.gif'
];
/** The first image version whose wp-config.php reads environment variables on every request. */
const READS_VARIABLES_SINCE = '5.7';

const tarFailure = (why: string): string => `tar: ${why}\ntar: Exiting with failure status due to previous errors\n`;

/** Copies WordPress into an empty document root and configures it. Source: docker-entrypoint.sh of docker-library/wordpress. */
export function* runEntrypoint(sys: ContainerSys, version: string): Process<number> {
	const argv = sys.argv.slice(1);
	if (/^(apache2|php-fpm$)/.test(argv[0] ?? '')) {
		if (isOlder(version, READS_VARIABLES_SINCE))
			sys.machine.sim.notes.show(
				`Swarmlab starts WordPress ${version} as today's image does. The real one connects as root by default, creates its database, and ends if it can't connect.`
			);
		try {
			if (!(yield* copy(sys, version))) return 2;
			yield* configure(sys);
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			const name = error.path.replace(`${sys.cwd}/`, './');
			yield* sys.stderr.write(tarFailure(`${name}: Cannot open: ${error.text}`));
			return 2;
		}
	}
	return yield* sys.exec(argv);
}

/** Copies WordPress into the document root, unless it's already there. Returns false on failure. */
function* copy(sys: ContainerSys, version: string): Process<boolean> {
	const { cwd, stderr } = sys;
	const { files } = sys.machine;
	if (files.exists(`${cwd}/index.php`) || files.exists(`${cwd}/${VERSION_FILE}`)) return true;
	yield* stderr.write(`WordPress not found in ${cwd} - copying now...\n`);
	if (files.list(cwd).some((name) => name !== 'wp-content'))
		yield* stderr.write(`WARNING: ${cwd} is not empty! (copying anyhow)\n`);
	for (const name of SCRIPTS) create(files, joinPath(cwd, `${name}.php`), SCRIPT_MARK, cwd);
	for (const name of STATIC_FILES) create(files, joinPath(cwd, name), `Swarmlab's placeholder for ${name}\n`, cwd);
	// WordPress omits a trailing '.0' from its version number.
	create(files, `${cwd}/${VERSION_FILE}`, `<?php\n$wp_version = '${version.replace(/^(\d+\.\d+)\.0$/, '$1')}';\n`, cwd);
	if (files.user.uid === 0 && sys.lacks('CHOWN')) {
		const { uid, gid } = filesAsUser(files, 'www-data').user;
		yield* stderr.write(
			tarFailure(`./index.php: Cannot change ownership to uid ${uid}, gid ${gid}: Operation not permitted`)
		);
		return false;
	}
	yield* stderr.write(`Complete! WordPress has been successfully copied to ${cwd}\n`);
	return true;
}

function* configure({ machine: { files, rng }, cwd, env, stderr }: ContainerSys): Process<void> {
	const names = [...env.keys()].filter((name) => name.startsWith('WORDPRESS_')).sort();
	const path = `${cwd}/wp-config.php`;
	if (names.length === 0 || (files.exists(path) && files.stat(path).size > 0)) return;
	yield* stderr.write(
		`No 'wp-config.php' found in ${cwd}, but 'WORDPRESS_...' variables supplied; copying 'wp-config-docker.php' (${names.join(' ')})\n`
	);
	create(files, path, dockerConfig(rng), cwd);
}

/**
 * Writes a file. When running as root, makes www-data the owner of the file and of its parent directories up to the
 * document root.
 */
function create(files: Files, path: string, content: string, root: string): void {
	files.mkdir(parentPath(path), { parents: true });
	files.write(path, content);
	const { uid, gid } = filesAsUser(files, 'www-data').user;
	if (files.user.uid !== 0) return;
	for (let own = path; own.length >= root.length && own !== '/'; own = parentPath(own))
		if (files.stat(own).uid === 0) files.chown(own, { uid, gid });
}
