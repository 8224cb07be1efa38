import { FileError } from '../../sim/fs/files.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import { self, Signal, type Process } from '../../sim/process.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { configFileOf, parseOptions, SIGNALS, USAGE } from './command-line.ts';
import { Config, PREFIX } from './config.ts';
import { ERROR_LOG, errorLine, systemError, writeLog, type Level } from './error-log.ts';
import { Master, pidFileOf } from './master.ts';
import { ConfigError } from './syntax.ts';

export { runEntrypoint } from './entrypoint.ts';

/** Key of the running master process in the container's `memory` map, used by `nginx -s`. */
const MASTER = 'nginx';
/** The kinds of temporary directory that nginx creates. A `*_temp_path` directive overrides the location. */
const TEMP_PATH_KINDS = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'];
const NOT_ROOT = 'the "user" directive makes sense only if the master process runs with super-user privileges, ignored';

type Options = ReadonlyMap<string, string>;

export function* runNginx(sys: ContainerSys): Process {
	const options = parseOptions(sys.argv.slice(1));
	if (typeof options === 'string') {
		yield* sys.stderr.write(`nginx: ${options}\n`);
		return 1;
	}
	const has = (...letters: string[]): boolean => letters.some((letter) => options.has(letter));
	if (has('v', 'V', 'h', '?')) {
		yield* sys.stderr.write(`nginx version: nginx/${versionOf(sys)}\n${has('h', '?') ? USAGE : ''}`);
		if (has('V')) sys.machine.sim.notes.show("Swarmlab's nginx isn't compiled, so nginx -V has no options to show.");
		if (!has('t', 'T')) return 0;
	}
	for (const letter of ['p', 'e']) if (has(letter)) sys.machine.sim.notes.ignored(`nginx's option -${letter}`);
	try {
		const config = yield* load(sys, options);
		if (!has('q')) for (const warning of config.warnings) yield* logStartupProblem(sys, 'warn', warning);
		if (has('t', 'T')) return yield* test(sys, config, options);
		return has('s') ? yield* sendSignal(sys, config, options.get('s')!) : yield* serve(sys, config, options);
	} catch (error) {
		if (!(error instanceof ConfigError)) throw error;
		yield* logStartupProblem(sys, 'emerg', error.message);
		if (has('t', 'T')) yield* sys.stderr.write(`nginx: configuration file ${configFileOf(options)} test failed\n`);
		return 1;
	}
}

const versionOf = ({ env }: ContainerSys): string => env.get('NGINX_VERSION') ?? '1.27.5';

/** Returns the PID to show in logs. The master is 1, and later nginx commands get a made-up PID above the worker's. */
function pidOf({ machine, memory }: ContainerSys): number {
	return memory.has(MASTER) ? 29 + (machine.processes?.().at(-1)?.pid ?? 1) : 1;
}

/**
 * Reports a startup problem to both the error log and stderr. As in the real image, it appears twice, because the error
 * log links to stderr.
 */
function* logStartupProblem(sys: ContainerSys, level: Level, text: string): Process<void> {
	yield* writeLog(sys, ERROR_LOG, errorLine(sys, level, pidOf(sys), text));
	yield* sys.stderr.write(`nginx: [${level}] ${text}\n`);
}

function* load(sys: ContainerSys, options: Options): Process<Config> {
	const config = new Config(sys, versionOf(sys), configFileOf(options));
	yield* config.load(options.get('g') ?? '');
	const [user] = config.main.own('user');
	if (user && (sys.machine.user?.uid ?? 0) !== 0) config.warnings.unshift(`${NOT_ROOT} in ${user.file}:${user.line}`);
	return config;
}

function* test(sys: ContainerSys, config: Config, options: Options): Process {
	const isQuiet = options.has('q');
	if (!isQuiet) yield* sys.stderr.write(`nginx: the configuration file ${config.file} syntax is ok\n`);
	withFile('open', pidFileOf(config), (path) => sys.machine.files.append(path, ''));
	makeDirectories(sys, config);
	if (!isQuiet) yield* sys.stderr.write(`nginx: configuration file ${config.file} test is successful\n`);
	if (!options.has('T')) return 0;
	for (const [path, text] of config.reader.texts) yield* sys.stdout.write(`# configuration file ${path}:\n${text}\n`);
	return 0;
}

function* sendSignal(sys: ContainerSys, config: Config, name: string): Process {
	yield* writeLog(sys, ERROR_LOG, errorLine(sys, 'notice', pidOf(sys), 'signal process started'));
	const master = sys.memory.get(MASTER) as Master | undefined;
	if (!master || master.ended.isSettled) {
		const path = pidFileOf(config);
		// The PID file can exist without a server, because `nginx -t` creates an empty one.
		const exists = sys.machine.files.exists(path);
		yield* logStartupProblem(
			sys,
			'error',
			exists ? `invalid PID number "" in "${path}"` : `open() "${path}" failed (2: No such file or directory)`
		);
		return 1;
	}
	master.signal(SIGNALS.get(name)!, pidOf(sys));
	return 0;
}

function* serve(sys: ContainerSys, config: Config, options: Options): Process {
	const { scope } = yield* self();
	const master = new Master(sys, scope, config, () => load(sys, options));
	makeDirectories(sys, config);
	try {
		yield* master.start(() => withFile('open', pidFileOf(config), (path) => sys.machine.files.write(path, '1\n')));
	} catch (error) {
		master.closeAllBut([]);
		throw error;
	}
	sys.memory.set(MASTER, master);
	// In daemon mode, the command exits and nginx runs in the background. If the command is PID 1, this stops the
	// container.
	if (config.main.isOn('daemon', true)) return 0;
	for (;;) {
		try {
			return yield* master.ended.wait();
		} catch (error) {
			if (!(error instanceof Signal)) throw error;
			master.signal(error.signal);
		}
	}
}

/**
 * Creates nginx's temporary directories. This fails on a read-only file system, for a non-root user, or without the
 * CHOWN capability.
 */
function makeDirectories(sys: ContainerSys, config: Config): void {
	const { files } = sys.machine;
	const { uid } = config.workerFiles.user;
	if (config.main.own('http').length === 0) return;
	for (const kind of TEMP_PATH_KINDS) {
		const defaultPath = `/var/cache/nginx/${kind.replace('_body', '')}_temp`;
		const path = absolutePath(PREFIX, config.http.value(`${kind}_temp_path`) ?? defaultPath);
		if (!files.exists(path)) withFile('mkdir', path, () => files.mkdir(path, { mode: 0o700 }));
		if (files.user.uid === 0 && sys.lacks('CHOWN') && files.stat(path).uid !== uid)
			throw new ConfigError(`chown("${path}", ${uid}) failed (1: Operation not permitted)`);
	}
}

function withFile(call: string, path: string, use: (path: string) => void): void {
	try {
		use(path);
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		throw new ConfigError(`${call}() "${path}" failed (${systemError(error)})`);
	}
}
