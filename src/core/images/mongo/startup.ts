import { isOlder } from '../../era/api-version.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { noteIgnored, unknownVariables } from '../common/ignored.ts';
import { filesAsUser } from '../common/service-account.ts';
import { noteInitScripts } from '../common/databases/init-scripts.ts';
import {
	portOf,
	prepareDirectory,
	readSettings,
	StartupError,
	genericStartupError,
	tryLock,
	useMegabytes,
	type DatabaseServer,
	type OpenDatabase,
	type Startup
} from '../common/databases/startup.ts';
import { compatibleVersions, dataVersion, startMongo } from './server.ts';

const PORT = 27017;
/** The memory use of an idle MongoDB 8.3 server. */
const MEMORY_MB = 112;
const ROOT = ['MONGO_INITDB_ROOT_USERNAME', 'MONGO_INITDB_ROOT_PASSWORD'];
const KNOWN_OPTIONS = /^--(port|dbpath|bind_ip_all|quiet)$/;
const WRONG_VERSION = 62;
const CANNOT_START = 100;

/** The MongoDB server. Source: MongoDB 8.3, published logs, and docker-entrypoint.sh in docker-library/mongo. */
export const mongoServer: DatabaseServer = {
	versionLine: ({ version }) => `db version v${version}`,
	open,
	alreadyRunningError: (startup) => inUse(startup, startup.directory)
};

function* open(startup: Startup): Process<OpenDatabase> {
	const { sys, version } = startup;
	const args = sys.argv.slice(1).flatMap((word) => (word.startsWith('--') ? word.split('=') : [word]));
	const option = (name: string): string | undefined => (args.includes(name) ? args[args.indexOf(name) + 1] : undefined);
	const directory = option('--dbpath') ?? startup.directory;
	// Read the secrets as the mongodb user, because the real entrypoint drops root first.
	const settings = readSettings(startup, filesAsUser(sys.machine.files, 'mongodb'), ROOT);
	const [user, password] = ROOT.map((name) => settings.get(name));
	if ((user === undefined) !== (password === undefined))
		throw new StartupError([
			'',
			"error: missing 'MONGO_INITDB_ROOT_USERNAME' or 'MONGO_INITDB_ROOT_PASSWORD'",
			'       both must be specified for a user to be created',
			''
		]);
	const files = prepareDirectory(startup, directory, 'mongodb');
	const isKnown = (word: string): boolean =>
		KNOWN_OPTIONS.test(word) ||
		(word === '--auth' && user !== undefined) ||
		(word === '--bind_ip' && option(word) === '0.0.0.0');
	noteIgnored(
		sys,
		"MongoDB's option",
		args.filter((word) => word.startsWith('-') && !isKnown(word))
	);
	if (!startup.isOfficial) noteIgnored(sys, "MongoDB's variable", unknownVariables(sys, /^MONGODB_/, /^$/));
	if (!files.canAccess(directory, 'write'))
		throw genericStartupError(`MongoDB can't write to ${directory}.`, CANNOT_START);
	useMegabytes(startup, MEMORY_MB);
	if (!(yield* tryLock(files, `${directory}/mongod.lock`))) throw inUse(startup, directory);
	const found = dataVersion(files, directory);
	if (found === undefined && !startup.skipsEntrypoint) noteInitScripts(sys);
	if (found !== undefined && !compatibleVersions(version).includes(found)) throw wrongVersion(startup, found);
	yield* sleep(startup.startupMs);
	const root = user === undefined || password === undefined ? undefined : { user, password };
	const port = portOf(option('--port'), PORT);
	const log = (entry: LogEntry): Process<void> => sys.stdout.write(`${logLine(startup, entry)}\n`);
	return {
		ports: [port],
		// Since 3.6, it's the entrypoint that adds --bind_ip_all. A configuration file may set an address too.
		isLoopbackOnly:
			startup.skipsEntrypoint &&
			!isOlder(version, '3.6') &&
			!args.some((word) => /^(--bind_ip|--config$|-f$)/.test(word)),
		handler: startMongo(sys, {
			files,
			directory,
			version,
			root,
			isOpen: startup.skipsEntrypoint && !args.includes('--auth')
		}),
		ready: () => log(['I', 'NETWORK', 23016, 'listener', 'Waiting for connections', { port, ssl: 'off' }]),
		stop: () => log(['I', 'CONTROL', 23138, 'SignalHandler', 'Shutting down', { exitCode: 0 }])
	};
}

type LogEntry = [severity: string, part: string, id: number, thread: string, message: string, more: object];

/** Formats a log entry: as JSON from MongoDB 4.4, and as plain text in older versions. */
function logLine({ sys, version }: Startup, [severity, part, id, thread, message, more]: LogEntry): string {
	const time = new Date(sys.machine.sim.wallMs).toISOString().replace('Z', '+00:00');
	if (isOlder(version, '4.4'))
		return `${time} ${severity}  ${part.padEnd(8)} [${thread}] ${message}: ${Object.values(more).join(' ')}`;
	const rest = JSON.stringify({ ctx: thread, msg: message, attr: more }).slice(1);
	return `{"t":{"$date":"${time}"},"s":"${severity}",  "c":"${part}",  "id":${id},   ${rest}`;
}

function inUse(startup: Startup, directory: string): StartupError {
	const error = `DBPathInUse: Unable to lock the lock file: ${directory}/mongod.lock (Resource temporarily unavailable). Another mongod instance is already running on the ${directory} directory`;
	return new StartupError(
		[
			logLine(startup, ['E', 'CONTROL', 20557, 'initandlisten', 'DBException in initAndListen, terminating', { error }])
		],
		CANNOT_START
	);
}

function wrongVersion(startup: Startup, found: string): StartupError {
	const known = compatibleVersions(startup.version);
	const notes = `https://docs.mongodb.com/master/release-notes/${known[0]}`;
	const see = `See ${notes}-compatibility/#feature-compatibility.`;
	const error =
		'UPGRADE PROBLEM: Found an invalid featureCompatibilityVersion document (ERROR: Location4926900: Invalid ' +
		`featureCompatibilityVersion document in admin.system.version: { _id: "featureCompatibilityVersion", version: "${found}" }. ` +
		`${see} :: caused by :: Invalid feature compatibility version value '${found}'; expected '${known.join("' or '")}'. ${see}). ` +
		`If the current featureCompatibilityVersion is below ${known[0]}, see the documentation on upgrading at ${notes}/#upgrade-procedures.`;
	return new StartupError(
		[logLine(startup, ['F', 'CONTROL', 20573, 'initandlisten', 'Wrong mongod version', { error }])],
		WRONG_VERSION
	);
}
