import { FileError, type Files } from '../../../sim/fs/files.ts';
import { joinPath } from '../../../sim/fs/paths.ts';
import type { FileInode } from '../../../sim/fs/filesystem.ts';
import type { Connection } from '../../../sim/net/connection.ts';
import { self, type Process, type SignalName } from '../../../sim/process.ts';
import type { ContainerSys } from '../../../engine/runtime/program.ts';
import { filesAsUser, chownRecursive } from '../service-account.ts';

/** The parameters for starting a database server. */
export interface Startup {
	sys: ContainerSys;
	/** The server's version, such as '15.19'. */
	version: string;
	isAlpine: boolean;
	/** The image's default data directory. */
	directory: string;
	/** How long the server takes to start with an empty volume, in ms. */
	startupMs: number;
	/** True if the official image's entrypoint checks apply. Other vendors' entrypoint checks aren't simulated. */
	isOfficial: boolean;
	/** True if the tag asks for the Debian variant of an image that is otherwise based on Oracle Linux. */
	isDebian: boolean;
	/** True if the server was started directly, so nothing has changed its user, read its variables or created its data. */
	skipsEntrypoint: boolean;
}

/** A database server, including the behaviour of its image's entrypoint script. */
export interface DatabaseServer {
	/** Returns the output of `--version`. */
	versionLine(startup: Startup): string;
	/**
	 * Initialises or opens the data directory, which takes simulated time.
	 * @throws StartupError if the server can't start
	 */
	open(startup: Startup): Process<OpenDatabase>;
	/** Returns the error for starting a second server in the same container. */
	alreadyRunningError(startup: Startup): StartupError;
}

export interface OpenDatabase {
	ports: readonly number[];
	isLoopbackOnly?: boolean;
	handler: (connection: Connection) => Process<number>;
	/** Logs that the server is listening. */
	ready(): Process<void>;
	/** Logs that the server is shutting down. */
	stop(signal: SignalName): Process<void>;
}

/** Key in the container's `memory` map for the command that the entrypoint script is starting. */
export const LAUNCHED = 'launched';

/**
 * Returns true, once, if the entrypoint script has started the calling server itself. The scripts prepare nothing for
 * other commands, such as a shell that starts the server later.
 */
export function takeLaunch({ memory, argv }: ContainerSys): boolean {
	return memory.get(LAUNCHED) === argv[0] && memory.delete(LAUNCHED);
}

export function noteSkippedEntrypoint({ machine }: ContainerSys, image: string): void {
	machine.sim.notes.show(
		`Swarmlab starts ${image} as if its entrypoint script had run. Your command skips that script, so the real server may fail or ignore its variables.`
	);
}

/** Thrown when a server fails to start. The message is printed to stderr, and `code` is the exit code. */
export class StartupError extends Error {
	override name = 'StartupError';
	constructor(
		lines: readonly string[],
		readonly code = 1
	) {
		super(lines.map((line) => `${line}\n`).join(''));
	}
}

/** Creates a startup error with Swarmlab's own wording, for failures whose real message is unknown. */
export function genericStartupError(why: string, code = 1): StartupError {
	return new StartupError([`swarmlab: ${why} The real image stops here too, with a message of its own.`], code);
}

/** Runs a file operation, and converts any FileError into a StartupError. */
export function orStartupError<Result>(operation: () => Result, toError: (error: FileError) => StartupError): Result {
	try {
		return operation();
	} catch (error) {
		throw error instanceof FileError ? toError(error) : error;
	}
}

/**
 * Reads settings from the environment. Like the official entrypoints, it accepts either a value in NAME or a file path
 * in NAME_FILE.
 * @param options.line the entrypoint's line number to report if a file can't be read
 * @param options.both formats the error for when both variables are set
 * @throws StartupError
 */
export function readSettings(
	{ sys: { env, cwd }, skipsEntrypoint }: Startup,
	files: Files,
	names: readonly string[],
	{ line = 21, both = (name: string) => `error: both ${name} and ${name}_FILE are set (but are exclusive)` } = {}
): Map<string, string> {
	const settings = new Map<string, string>();
	for (const name of skipsEntrypoint ? [] : names) {
		const path = env.get(`${name}_FILE`);
		if (path && env.get(name)) throw new StartupError([both(name)]);
		const value = path
			? orStartupError(
					() => files.read(joinPath(cwd, path)).replace(/(?<!\n)\n+$/, ''),
					({ text }) => new StartupError([`/usr/local/bin/docker-entrypoint.sh: line ${line}: ${path}: ${text}`])
				)
			: env.get(name);
		if (value) settings.set(name, value);
	}
	return settings;
}

/**
 * Creates the data directory and makes `account` its owner, unless the entrypoint is skipped.
 * @returns the file system, accessed as the server's user
 * @throws StartupError
 */
export function prepareDirectory({ sys, skipsEntrypoint }: Startup, directory: string, account: string): Files {
	const { files } = sys.machine;
	if (skipsEntrypoint) return files;
	const own = filesAsUser(files, account);
	if (!files.isDirectory(directory))
		orStartupError(
			() => {
				files.mkdir(directory, { parents: true });
			},
			({ path, text }) => new StartupError([`mkdir: cannot create directory '${path}': ${text}`])
		);
	orStartupError(
		() => chownRecursive(files, directory, own.user),
		({ path, text }) => new StartupError([`chown: changing ownership of '${path}': ${text}`])
	);
	return own;
}

const locked = new WeakSet<FileInode>();

/**
 * Locks a file until the current process exits. The lock also applies to other containers that mount the file.
 * @returns false if the file is already locked
 */
export function* tryLock(files: Files, path: string): Process<boolean> {
	const file = files.open(path, { create: true });
	if (locked.has(file)) return false;
	const proc = yield* self();
	// Don't take the lock if the process was just OOM-killed, because it would never be released.
	if (proc.isOver) return true;
	locked.add(file);
	proc.onExit(() => locked.delete(file));
	return true;
}

export function useMegabytes({ sys }: Startup, megabytes: number): void {
	sys.useMemory(megabytes * 1024 * 1024);
}

/** Parses a port number, falling back to the default if `text` isn't a number. */
export function portOf(text: string | undefined, defaultPort: number): number {
	return /^\d{1,5}$/.test(text ?? '') ? Number(text) : defaultPort;
}
