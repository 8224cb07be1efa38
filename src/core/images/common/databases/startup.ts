import { FileError, type Files } from '../../../sim/fs/files.ts';
import { joinPath } from '../../../sim/fs/paths.ts';
import type { FileInode } from '../../../sim/fs/filesystem.ts';
import type { Connection } from '../../../sim/net/connection.ts';
import { self, type Process, type SignalName } from '../../../sim/process.ts';
import type { ContainerWorld } from '../../../engine/runtime/program.ts';
import { filesOfAccount, handOver } from '../service-account.ts';

/** What a database's server is started with. */
export interface Startup {
	world: ContainerWorld;
	/** '15.19' */
	version: string;
	isAlpine: boolean;
	/** Where the image keeps its data, unless it's told otherwise. */
	directory: string;
	/** With an empty volume. */
	startsMs: number;
	/** Other vendors' images have entrypoints of their own, whose checks we don't know. */
	isOfficial: boolean;
}

/** A database's server together with its image's entrypoint. */
export interface DatabaseServer {
	/** What it prints for `--version`. */
	versionLine(startup: Startup): string;
	/** Takes its time. @throws Refusal */
	open(startup: Startup): Process<OpenDatabase>;
	/** What a second one says in a container where the first is running. */
	second(startup: Startup): Refusal;
}

export interface OpenDatabase {
	ports: readonly number[];
	handler: (connection: Connection) => Process<number>;
	/** Logs that it's listening. */
	ready(): Process<void>;
	/** Logs that it's stopping. */
	stop(signal: SignalName): Process<void>;
}

/** A server doesn't start. The message is what it prints on standard error. */
export class Refusal extends Error {
	override name = 'Refusal';
	constructor(
		lines: readonly string[],
		readonly code = 1
	) {
		super(lines.map((line) => `${line}\n`).join(''));
	}
}

/** For a failure whose real words we don't have. */
export function refusalOfOurs(why: string, code = 1): Refusal {
	return new Refusal([`swarmlab: ${why} The real image stops here too, with a message of its own.`], code);
}

/** Does something with files. @throws Refusal with the program's words for what has failed */
export function orRefuse<Result>(act: () => Result, refusal: (error: FileError) => Refusal): Result {
	try {
		return act();
	} catch (error) {
		throw error instanceof FileError ? refusal(error) : error;
	}
}

/**
 * Reads the variables that have a _FILE form, as the entrypoints of the official images do.
 * @param script the entrypoint's line that reads a file, and what it says if both forms are set
 * @throws Refusal
 */
export function readSettings(
	{ env, cwd }: ContainerWorld,
	files: Files,
	names: readonly string[],
	{ line = 21, both = (name: string) => `error: both ${name} and ${name}_FILE are set (but are exclusive)` } = {}
): Map<string, string> {
	const settings = new Map<string, string>();
	for (const name of names) {
		const path = env.get(`${name}_FILE`);
		if (path && env.get(name)) throw new Refusal([both(name)]);
		const value = path
			? orRefuse(
					() => files.read(joinPath(cwd, path)).replace(/\n+$/, ''),
					({ text }) => new Refusal([`/usr/local/bin/docker-entrypoint.sh: line ${line}: ${path}: ${text}`])
				)
			: env.get(name);
		if (value) settings.set(name, value);
	}
	return settings;
}

/** Makes the data directory and gives it to the server's account. @returns the files as the server sees them @throws Refusal */
export function prepareDirectory({ machine: { files } }: ContainerWorld, directory: string, account: string): Files {
	const own = filesOfAccount(files, account);
	if (!files.isDirectory(directory))
		orRefuse(
			() => {
				files.mkdir(directory, { parents: true });
			},
			({ path, text }) => new Refusal([`mkdir: cannot create directory '${path}': ${text}`])
		);
	orRefuse(
		() => handOver(files, directory, own.user),
		({ path, text }) => new Refusal([`chown: changing ownership of '${path}': ${text}`])
	);
	return own;
}

const locked = new WeakSet<FileInode>();

/** Locks a file until the process ends, also against other containers that have mounted it. @returns whether it could */
export function* tryLock(files: Files, path: string): Process<boolean> {
	const file = files.open(path, { create: true });
	if (locked.has(file)) return false;
	const proc = yield* self();
	// It may just have been killed for the memory that it took, and would then never release the lock.
	if (proc.isOver) return true;
	locked.add(file);
	proc.onExit(() => locked.delete(file));
	return true;
}

export function useMegabytes({ world }: Startup, megabytes: number): void {
	world.useMemory(megabytes * 1024 * 1024);
}

/** A port from a setting. */
export function portOf(text: string | undefined, usual: number): number {
	return /^\d{1,5}$/.test(text ?? '') ? Number(text) : usual;
}
