import { FileError } from '../../../sim/fs/files.ts';
import { Signal, type Process } from '../../../sim/process.ts';
import type { ContainerSys } from '../../../engine/runtime/program.ts';
import type { MainProgram } from '../../catalog/server.ts';
import { listen } from '../../../engine/runtime/listen.ts';
import {
	StartupError,
	genericStartupError,
	noteSkippedEntrypoint,
	takeLaunch,
	type DatabaseServer,
	type Startup
} from './startup.ts';
import { versionNumber } from './image.ts';

/** Key that is set in the container's `memory` map while the database server is running. */
const RUNNING = 'database';
const VERSION = /^(-V|--version)$/;
/** Matches options that make the real server run a one-off job and exit. */
const ONE_OFF_OPTIONS =
	/^(-\?|-C|--help|--describe-config|--print-defaults|--validate-config|--check|--single|--initialize.*|--repair|--shutdown|--sysinfo|--outputConfig)$/;

/** Runs a database server. Handles the options, startup errors and signals that are common to all databases. */
export function* runServer(sys: ContainerSys, service: MainProgram, server: DatabaseServer): Process<number> {
	const { name, facts, running, tag, version } = service;
	// The entrypoints only recognise the server by its bare name.
	const isLaunched = takeLaunch(sys) && !sys.argv[0]!.includes('/');
	// Other vendors' images have other users and configuration files, which we don't know.
	const isKnown = (facts.needs ?? []).length > 0 && (facts.like ?? 'postgres') === 'postgres';
	const startup: Startup = {
		sys,
		version: versionNumber(service),
		isAlpine: /alpine/.test(`${tag} ${version}`),
		directory: running.volumes?.[0] ?? '/data',
		startupMs: (running.startsSeconds ?? 1) * 1000,
		isOfficial: (facts.needs ?? []).length > 0,
		isDebian: /debian/.test(`${tag} ${version}`),
		skipsEntrypoint: isKnown && !isLaunched
	};
	const args = sys.argv.slice(1);
	if (args.some((word) => VERSION.test(word))) {
		yield* sys.stdout.write(`${server.versionLine(startup)}\n`);
		return 0;
	}
	try {
		const job = args.find((word) => ONE_OFF_OPTIONS.test(word));
		if (job !== undefined) throw new StartupError([`swarmlab does not simulate ${name} ${job}`]);
		if (sys.memory.has(RUNNING)) throw server.alreadyRunningError(startup);
		if (!isKnown && !isLaunched) noteSkippedEntrypoint(sys, facts.name);
		return yield* run(server, startup);
	} catch (error) {
		// The server was stopped by a signal during startup.
		if (error instanceof Signal) return 0;
		const failure =
			error instanceof FileError ? genericStartupError(`${name} can't use ${error.path}: ${error.text}.`) : error;
		if (!(failure instanceof StartupError)) throw error;
		yield* sys.stderr.write(failure.message);
		return failure.code;
	}
}

function* run(server: DatabaseServer, startup: Startup): Process<number> {
	const { sys } = startup;
	sys.memory.set(RUNNING, true);
	try {
		const database = yield* server.open(startup);
		if (!(yield* listen(sys, database.ports, database.handler, database.isLoopbackOnly))) return 1;
		yield* database.ready();
		let signal = yield* sys.signal();
		while (signal === 'SIGHUP') signal = yield* sys.signal();
		yield* database.stop(signal);
		return 0;
	} finally {
		sys.memory.delete(RUNNING);
	}
}
