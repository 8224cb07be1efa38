import { isOlder } from '../../era/api-version.ts';
import { SHORT_MONTHS } from '../../formats/calendar.ts';
import { FileError } from '../../sim/fs/files.ts';
import { recordRefusal } from '../../sim/net/journey.ts';
import { appendChecked } from '../../sim/limits/limits.ts';
import type { Connection } from '../../sim/net/connection.ts';
import { park, Signal, WaitQueue, type Process } from '../../sim/process.ts';
import type { Sim } from '../../sim/sim.ts';
import { lineBuffered } from '../../sim/stream.ts';
import { twoDigits } from '../../formats/http/server.ts';
import { ListenError, type ContainerSys } from '../../engine/runtime/program.ts';
import { filesAsUser, chownRecursive } from '../common/service-account.ts';
import { createDatabase, type Database, type Reply, type Session } from './commands.ts';
import { noteSettings, readConfig } from './config.ts';
import { encodeReply, parseCommand } from './protocol.ts';
import { formatOf, Snapshot } from './snapshot.ts';

/** The memory use of an empty Redis 8.8 server. */
const MEMORY_BYTES = 3_200_000;
/** Matches options that make redis-server do something other than start a normal server. */
const OTHER_MODES = /^(-h|--help|--test-memory|--check-system|--sentinel|-)$/;

/**
 * Formats a log line, such as '1:M 16 Jun 2025 09:00:00.000 * text'. `role` is C while the configuration is read, and M
 * afterwards. Versions before 5 omit the year.
 */
function logLine(version: string, ms: number, role: string, level: string, text: string): string {
	const at = new Date(ms);
	const time = [at.getUTCHours(), at.getUTCMinutes(), at.getUTCSeconds()].map(twoDigits).join(':');
	const millis = String(at.getUTCMilliseconds()).padStart(3, '0');
	const year = isOlder(version, '5') ? '' : ` ${at.getUTCFullYear()}`;
	return `1:${role} ${twoDigits(at.getUTCDate())} ${SHORT_MONTHS[at.getUTCMonth()]}${year} ${time}.${millis} ${level} ${text}\n`;
}

/** Runs `redis-server`. Source of the log messages: Redis 8.8, and published logs of 3.2 and 6.0. */
export function* runRedis(sys: ContainerSys): Process<number> {
	const { sim } = sys.machine;
	const version = sys.env.get('REDIS_VERSION') ?? '8.0.2';
	const first = sys.argv[1] ?? '';
	if (first === '-v' || first === '--version') {
		yield* sys.stdout.write(`Redis server v=${version} sha=00000000:0 malloc=jemalloc-5.3.0 bits=64\n`);
		return 0;
	}
	if (OTHER_MODES.test(first) || sys.argv.includes('--sentinel')) {
		yield* sys.stderr.write(`swarmlab does not simulate ${sys.argv.join(' ')}\n`);
		return 1;
	}
	const files = sys.memory.has(AS_REDIS) ? filesAsUser(sys.machine.files, 'redis') : sys.machine.files;
	const log = (level: string, text: string, role = 'M'): Process<void> =>
		sys.stdout.write(logLine(version, sim.wallMs, role, level, text));
	let config: Map<string, string>;
	try {
		config = readConfig(sys, files);
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		yield* log('#', `Fatal error, can't open config file '${error.path}': ${error.text}`, 'C');
		return 1;
	}
	if (!files.isDirectory(config.get('dir')!)) {
		const what = `>>> 'dir "${config.get('dir')}"'\nNo such file or directory`;
		yield* sys.stderr.write(`\n*** FATAL CONFIG FILE ERROR (Redis ${version}) ***\n${what}\n`);
		return 1;
	}
	noteSettings(sys, config);
	sys.useMemory(MEMORY_BYTES);
	const isConfigured = sys.argv.length > 1;
	const isRedis3 = isOlder(version, '4');
	const isBefore7 = isOlder(version, '7');
	const notice = isBefore7 ? '#' : '*';
	if (!isRedis3) {
		yield* log(notice, 'oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo', 'C');
		yield* log(notice, `Redis version=${version}, bits=64, commit=00000000, modified=0, pid=1, just started`, 'C');
		if (isConfigured) yield* log(notice, 'Configuration loaded', 'C');
	}
	if (!isConfigured)
		yield* log(
			'#',
			'Warning: no config file specified, using the default config. In order to specify a config file use redis-server /path/to/redis.conf',
			'C'
		);
	const port = Number(config.get('port'));
	const snapshot = new Snapshot(files, config, formatOf(sys.argv[0]!.includes('valkey') ? '7.2' : version));
	const loaded = snapshot.load();
	if (typeof loaded === 'string') {
		if (loaded === 'Invalid argument') yield* log('#', 'Wrong signature trying to load DB from file');
		yield* log('#', `Fatal error loading the DB: ${loaded}. Exiting.`);
		return 1;
	}
	if (typeof loaded === 'number') {
		yield* log('#', `Can't handle RDB format version ${loaded}`);
		yield* snapshot.isAppendOnly
			? log('#', 'Error reading the RDB base file appendonly.aof.1.base.rdb, AOF loading aborted')
			: log('#', 'Fatal error loading the DB: Invalid argument. Exiting.');
		return 1;
	}
	const noLog = snapshot.isAppendOnly && !loaded ? failureOf(() => snapshot.append({})) : undefined;
	if (noLog !== undefined) {
		yield* log('#', `Can't open or create append-only dir ${config.get('appenddirname')}: ${noLog}`);
		return 1;
	}
	/** The error message of the last snapshot, or undefined if it succeeded. */
	let saveFailure: string | undefined;
	const logFailure = (): Process<void> =>
		log(
			'#',
			`Failed opening the temp RDB file temp-1.rdb (in server root dir ${config.get('dir')}) for saving: ${saveFailure}`
		);
	const stopping = new WaitQueue();
	const changed = new WaitQueue();
	let lastSaveMs = sim.wallMs;
	let isShutDown: boolean | undefined;
	const database = createDatabase(
		{
			version,
			config,
			startedMs: sim.wallMs,
			nowMs: () => sim.wallMs,
			lastSaveMs: () => lastSaveMs,
			save,
			onSet: (name, value) => noteSettings(sys, [[name, value]]),
			shutDown: (isSaving) => {
				isShutDown = isSaving;
				stopping.notifyAll();
				changed.notifyAll();
			}
		},
		loaded
	);
	try {
		sys.listen(port, (connection) =>
			serve(connection, database, config, { sim, changed }, () => {
				if (snapshot.isAppendOnly) failureOf(() => snapshot.append(database.keys));
				changed.notifyAll();
			})
		);
	} catch (error) {
		if (!(error instanceof ListenError)) throw error;
		yield* log('#', `Warning: Could not create server TCP listening socket *:${port}: bind: ${error.text}`);
		yield* log('#', `Failed listening on port ${port} (tcp), aborting.`);
		return 1;
	}
	if (!isRedis3) yield* log('*', `Running mode=standalone, port=${port}.`);
	yield* log(notice, isRedis3 ? `Server started, Redis version ${version}` : 'Server initialized');
	if (loaded) {
		const count = Object.values(loaded).reduce((sum, entries) => sum + Object.keys(entries).length, 0);
		if (!isBefore7) yield* log('*', `Done loading RDB, keys loaded: ${count}, keys expired: 0.`);
		yield* log('*', 'DB loaded from disk: 0.000 seconds');
	}
	if (isRedis3) yield* log('*', `The server is now ready to accept connections on port ${port}`);
	else yield* log('*', `Ready to accept connections${isBefore7 ? '' : ' tcp'}`);
	try {
		while (isShutDown === undefined) {
			const due = snapshot.dueMs(database.changes, lastSaveMs);
			if (due !== undefined && due <= sim.wallMs) {
				yield* save() ? log('*', 'Background saving terminated with success') : logFailure();
			} else yield* park(changed, due === undefined ? undefined : due - sim.wallMs);
		}
	} catch (error) {
		if (!(error instanceof Signal)) throw error;
		yield* sys.stdout.write(
			`1:signal-handler (${Math.trunc(sim.wallMs / 1000)}) Received ${error.signal} scheduling shutdown...\n`
		);
	}
	yield* log('*', 'User requested shutdown...');
	if (isShutDown ?? snapshot.savesOnShutdown) {
		yield* log('*', 'Saving the final RDB snapshot before exiting.');
		if (!save()) {
			yield* logFailure();
			yield* log('#', "Error trying to save the DB, can't exit.");
			for (;;) yield* sys.signal();
		}
		yield* log('*', 'DB saved on disk');
	}
	yield* log('#', 'Redis is now ready to exit, bye bye...');
	return 0;

	function save(): boolean {
		saveFailure = failureOf(() => snapshot.save(database.keys));
		if (saveFailure !== undefined)
			sim.notes.show(
				"Swarmlab's Redis still takes writes after a snapshot has failed. The real one then refuses them with MISCONF."
			);
		database.changes = 0;
		lastSaveMs = sim.wallMs;
		return saveFailure === undefined;
	}
}

/** Key that is set in the container's `memory` map once the entrypoint has switched to the redis user. */
const AS_REDIS = 'redis account';

/**
 * Switches to the redis user and makes it the owner of the working directory, as the entrypoint does. Errors from chown
 * are ignored.
 */
export function switchToAccount({ machine: { files }, cwd, memory }: ContainerSys): void {
	memory.set(AS_REDIS, true);
	failureOf(() => chownRecursive(files, cwd, filesAsUser(files, 'redis').user));
}

/** Runs a file operation. Returns the error message if it fails, or undefined on success. */
function failureOf(operation: () => void): string | undefined {
	try {
		operation();
		return undefined;
	} catch (error) {
		if (error instanceof FileError) return error.text;
		throw error;
	}
}

/** Serves one client connection. Accepts both RESP arrays and inline commands, as typed into telnet or nc. */
function* serve(
	connection: Connection,
	database: Database,
	config: ReadonlyMap<string, string>,
	{ sim, changed }: { sim: Sim; changed: WaitQueue },
	onChange: () => void
): Process {
	const session: Session = { database: 0, isAuthenticated: config.get('requirepass') === '' };
	const input = lineBuffered(connection);
	let buffer = '';
	for (;;) {
		const parsed = parseCommand(buffer);
		if (!parsed) {
			const chunk = yield* input.read();
			if (chunk === undefined) return 0;
			buffer = appendChecked(buffer, chunk);
			continue;
		}
		buffer = buffer.slice(parsed.length);
		if (!parsed.words) {
			yield* connection.write('-ERR Protocol error: unbalanced quotes in request\r\n');
			return 0;
		}
		if (parsed.words.length === 0) continue;
		if (parsed.words[0]?.toUpperCase() === 'QUIT') {
			yield* connection.write('+OK\r\n');
			return 0;
		}
		const seconds = parsed.words[0]!.toUpperCase() === 'BLMOVE' ? Number(parsed.words[5]) : NaN;
		const deadline = seconds === 0 ? Infinity : sim.now + Math.ceil(seconds * 1000);
		let before = database.changes;
		let reply: Reply = database.run(parsed.words, session);
		while (sim.now < deadline && reply.type === 'bulk' && reply.text === undefined) {
			yield* park(changed, deadline === Infinity ? undefined : deadline - sim.now);
			before = database.changes;
			reply = database.run(parsed.words, session);
		}
		if (reply.type === 'error' && /^(NOAUTH|WRONGPASS)/.test(reply.text)) recordRefusal(sim, 'refused login');
		if (database.changes !== before) onChange();
		yield* connection.write(encodeReply(reply));
	}
}
