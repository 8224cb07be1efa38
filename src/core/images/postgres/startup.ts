import { FileError, type Files } from '../../sim/fs/files.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { noteIgnored, noteReadOnly, unknownVariables } from '../common/ignored.ts';
import {
	orStartupError,
	portOf,
	prepareDirectory,
	readSettings,
	StartupError,
	useMegabytes,
	type DatabaseServer,
	type OpenDatabase,
	type Startup
} from '../common/databases/startup.ts';
import { getopt } from '../../formats/getopt.ts';
import { startPostgres } from './server.ts';

const PORT = 5432;
const HOME = '/var/lib/postgresql';
/** The total memory use of an idle PostgreSQL 15, including resident shared memory. */
const MEMORY_MB = 15;
const SETTINGS = ['POSTGRES_PASSWORD', 'POSTGRES_USER', 'POSTGRES_DB'];
const BITNAMI = ['POSTGRESQL_PASSWORD', 'POSTGRESQL_USERNAME', 'POSTGRESQL_DATABASE'];
const KNOWN_BITNAMI = /^POSTGRES(QL)?_(PASSWORD|USER|USERNAME|DB|DATABASE)(_FILE)?$/;

const NOT_AS_ROOT = [
	'"root" execution of the PostgreSQL server is not permitted.',
	'The server must be started under an unprivileged user ID to prevent',
	'possible system security compromise.  See the documentation for',
	'more information on how to properly start the server.'
];

/** The PostgreSQL server. Source: PostgreSQL 15, and docker-entrypoint.sh in docker-library/postgres. */
export const postgresServer: DatabaseServer = {
	versionLine: ({ version }) => `postgres (PostgreSQL) ${version}`,
	open,
	alreadyRunningError: (startup) =>
		new StartupError(
			startup.sys.machine.files.user.uid === 0
				? NOT_AS_ROOT
				: [logLine(startup, 'FATAL', 'lock file "postmaster.pid" already exists')]
		)
};

function* open(startup: Startup): Process<OpenDatabase> {
	const { sys, version, isOfficial } = startup;
	const settings = readSettings(startup, sys.machine.files, isOfficial ? SETTINGS : [...SETTINGS, ...BITNAMI]);
	const directory = directoryOf(startup);
	const files = prepareDirectory(startup, directory, 'postgres');
	if (startup.skipsEntrypoint) checkDirectStart(files, directory);
	const port = readOptions(startup);
	const password = settings.get('POSTGRES_PASSWORD') ?? settings.get('POSTGRESQL_PASSWORD');
	const isOpen = isOfficial && password === undefined && !needsPassword(version);
	const isTrusting = isOpen || sys.env.get('POSTGRES_HOST_AUTH_METHOD') === 'trust';
	const isNew = !files.exists(`${directory}/PG_VERSION`);
	if (isNew && isOfficial) {
		if (password === undefined && !isTrusting) throw new StartupError(NO_PASSWORD);
		if (isOpen) yield* sys.stderr.write('WARNING: No password has been set for the database.\n');
		rejectOldDataDirectories(startup, files, directory);
	}
	if (isNew) initdb(startup, files, directory);
	else {
		if (!startup.skipsEntrypoint)
			yield* sys.stdout.write(
				'\nPostgreSQL Database directory appears to contain a database; Skipping initialization\n\n'
			);
		checkData(startup, files, directory);
	}
	useMegabytes(startup, MEMORY_MB);
	yield* sleep(startup.startupMs);
	const owner = settings.get('POSTGRES_USER') ?? settings.get('POSTGRESQL_USERNAME') ?? 'postgres';
	const { handler, log } = startPostgres(sys, {
		files,
		directory,
		version,
		isAlpine: startup.isAlpine,
		locale: sys.env.get('LANG') ?? 'en_US.utf8',
		owner,
		password: password ?? '',
		database: settings.get('POSTGRES_DB') ?? settings.get('POSTGRESQL_DATABASE') ?? owner,
		isTrusting
	});
	if (isNew) log.push('', 'PostgreSQL init process complete; ready for start up.', '');
	for (const line of log) yield* sys.stdout.write(`${line}\n`);
	const writeLog = (text: string): Process<void> => sys.stderr.write(`${logLine(startup, 'LOG', text)}\n`);
	return {
		ports: [port],
		handler,
		ready: () => writeLog('database system is ready to accept connections'),
		*stop(signal) {
			yield* writeLog(
				`received ${signal === 'SIGINT' ? 'fast' : signal === 'SIGQUIT' ? 'immediate' : 'smart'} shutdown request`
			);
			yield* writeLog('database system is shut down');
		}
	};
}

/**
 * For each major version, the first image that requires a password. Older images start without one and trust all
 * clients. Source: docker-library/official-images#7474.
 */
const PASSWORD_SINCE = ['9.4.26', '9.5.21', '9.6.17', '10.12', '11.7', '12.2'];

function needsPassword(version: string): boolean {
	const major = majorOf(version);
	const since = PASSWORD_SINCE.find((each) => majorOf(each) === major);
	if (since === undefined) return !/^(8|9\.[0-3])/.test(major);
	return version === major || Number(version.split('.').at(-1)) >= Number(since.split('.').at(-1));
}

const NO_PASSWORD = [
	'Error: Database is uninitialized and superuser password is not specified.',
	'       You must specify POSTGRES_PASSWORD to a non-empty value for the',
	'       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".',
	'',
	'       You may also use "POSTGRES_HOST_AUTH_METHOD=trust" to allow all',
	'       connections without a password. This is *not* recommended.'
];

function logLine({ sys }: Startup, level: string, text: string): string {
	const time = new Date(sys.machine.sim.wallMs).toISOString().replace('T', ' ').replace('Z', ' UTC');
	return `${time} [1] ${level}:  ${text}`;
}

/** Returns the major version, such as '15' for 15.19 and '9.6' for 9.6.24. */
function majorOf(version: string): string {
	return version.split('.', Number.parseInt(version) < 10 ? 2 : 1).join('.');
}

function directoryOf({ sys, directory }: Startup): string {
	return sys.env.get('PGDATA') || directory;
}

/** Parses the server's options, warns about those that aren't simulated, and returns the port to listen on. */
function readOptions({ sys, isOfficial }: Startup): number {
	// --name=value is another way to write -c name=value.
	const args = sys.argv.map((word) => word.replace(/^--(?=.)/, '-c'));
	const options = getopt(args.slice(1), { short: 'B:c:d:D:eEFh:ik:lN:p:sS:', long: {} });
	const given = options.given.map(({ letter, value }) => (letter === 'c' ? value : `-${letter}=${value}`));
	const port = given.map((text) => /^(?:port|-p)=(.*)/.exec(text)?.[1]).findLast((value) => value !== undefined);
	const ignored = given.filter((text) => !/^(port=|-p=|-i=|(listen_addresses|-h)='?(\*|0\.0\.0\.0))/.test(text));
	const names = ignored.map((text) => text.split('=')[0]!);
	noteIgnored(sys, "PostgreSQL's option", options.unknown === undefined ? names : [...names, options.unknown]);
	const variables = isOfficial
		? unknownVariables(sys, /^POSTGRES_INITDB_/, /^$/)
		: unknownVariables(sys, /^(POSTGRES(QL)?|REPMGR)_/, KNOWN_BITNAMI);
	if (!/^(|trust|md5|password|scram-sha-256)$/.test(sys.env.get('POSTGRES_HOST_AUTH_METHOD') ?? ''))
		variables.push('POSTGRES_HOST_AUTH_METHOD');
	noteIgnored(sys, "PostgreSQL's variable", variables);
	noteReadOnly(sys, 'PostgreSQL', ['/run/postgresql']);
	return portOf(port ?? sys.env.get('PGPORT'), PORT);
}

/**
 * Fails startup if data exists in another version's directory. From PostgreSQL 18, the image uses one data directory
 * per major version and makes this check.
 */
function rejectOldDataDirectories({ version }: Startup, files: Files, directory: string): void {
	if (directory !== `${HOME}/${majorOf(version)}/docker`) return;
	const places = [HOME, `${HOME}/data`, ...files.list(HOME).map((name) => `${HOME}/${name}/docker`)];
	const old = places.filter((place) => files.exists(`${place}/PG_VERSION`));
	if (old.length === 0 && files.mountTable().some(([path]) => path === `${HOME}/data`))
		old.push(`${HOME}/data (unused mount/volume)`);
	if (old.length === 0) return;
	throw new StartupError([
		'Error: in 18+, these Docker images are configured to store database data in a',
		'       format which is compatible with "pg_ctlcluster" (specifically, using',
		'       major-version-specific directory names).  This better reflects how',
		'       PostgreSQL itself works, and how upgrades are to be performed.',
		'',
		'       Counter to that, there appears to be PostgreSQL data in:',
		`         ${old.join(' ')}`,
		'',
		'       This is usually the result of upgrading the Docker image without',
		'       upgrading the underlying database using "pg_upgrade" (which requires both',
		'       versions).',
		'',
		'       The suggested container configuration for 18+ is to place a single mount',
		'       at /var/lib/postgresql which will then place PostgreSQL data in a',
		'       subdirectory, allowing usage of "pg_upgrade --link" without mount point',
		'       boundary issues.'
	]);
}

/** Makes the checks that the server only fails if no entrypoint has changed the user and run initdb. */
function checkDirectStart(files: Files, directory: string): void {
	if (files.user.uid === 0) throw new StartupError(NOT_AS_ROOT);
	if (!files.isDirectory(directory))
		throw new StartupError(
			[
				`postgres: could not access directory "${directory}": No such file or directory`,
				'Run initdb or pg_basebackup to initialize a PostgreSQL data directory.'
			],
			2
		);
	const what = `postgres: could not access the server configuration file "${directory}/postgresql.conf"`;
	orStartupError(
		() => files.stat(`${directory}/PG_VERSION`),
		({ text }) => new StartupError([`${what}: ${text}`], 2)
	);
}

function initdb({ version, isOfficial }: Startup, files: Files, directory: string): void {
	if (isOfficial && files.canAccess(directory, 'read') && files.list(directory).length > 0)
		throw new StartupError([
			`initdb: error: directory "${directory}" exists but is not empty`,
			`initdb: hint: If you want to create a new database system, either remove or empty the directory "${directory}" or run initdb with an argument other than "${directory}".`
		]);
	orStartupError(
		() => files.chmod(directory, 0o700),
		({ text }) => new StartupError([`initdb: error: could not change permissions of directory "${directory}": ${text}`])
	);
	files.write(`${directory}/PG_VERSION`, `${majorOf(version)}\n`, 0o600);
}

function checkData(startup: Startup, files: Files, directory: string): void {
	const fatal = (text: string, level: string, more: string): StartupError =>
		new StartupError([logLine(startup, 'FATAL', text), logLine(startup, level, more)]);
	if (files.stat(directory).uid !== files.user.uid)
		throw fatal(
			`data directory "${directory}" has wrong ownership`,
			'HINT',
			'The server must be started by the user that owns the data directory.'
		);
	const made = majorOf(files.read(`${directory}/PG_VERSION`).trim());
	if (made !== majorOf(startup.version))
		throw fatal(
			'database files are incompatible with server',
			'DETAIL',
			`The data directory was initialized by PostgreSQL version ${made}, which is not compatible with this version ${startup.version}.`
		);
	if (!files.canAccess(directory, 'write')) throw new FileError('EROFS', directory);
	const configs = ['postgresql.conf', 'pg_hba.conf'].filter((name) => files.exists(`${directory}/${name}`));
	noteIgnored(startup.sys, "PostgreSQL's file", configs);
}
