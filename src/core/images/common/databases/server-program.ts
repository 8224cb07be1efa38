import { FileError } from '../../../sim/fs/files.ts';
import { Signal, type Process } from '../../../sim/process.ts';
import type { ContainerSys } from '../../../engine/runtime/program.ts';
import type { Service } from '../../catalog/server.ts';
import { listen } from '../../../engine/runtime/listen.ts';
import { Refusal, refusalOfOurs, type DatabaseServer, type Startup } from './startup.ts';
import { numberOf } from './image.ts';

/** Key that is set in the container's `memory` map while the database server is running. */
const RUNNING = 'database';
const VERSION = /^(-V|--version)$/;
/** Matches options that make the real server run a one-off job and exit. */
const OTHER_JOBS =
	/^(-\?|-C|--help|--describe-config|--print-defaults|--validate-config|--check|--single|--initialize.*|--repair|--shutdown|--sysinfo|--outputConfig)$/;

/** Runs a database server. Handles the options, startup errors and signals that are common to all databases. */
export function* runServer(world: ContainerSys, service: Service, server: DatabaseServer): Process<number> {
	const { name, facts, running, tag, version } = service;
	const startup: Startup = {
		world,
		version: numberOf(service),
		isAlpine: /alpine/.test(`${tag} ${version}`),
		directory: running.volumes?.[0] ?? '/data',
		startsMs: (running.startsSeconds ?? 1) * 1000,
		isOfficial: (facts.needs ?? []).length > 0
	};
	const words = world.argv.slice(1);
	if (words.some((word) => VERSION.test(word))) {
		yield* world.stdout.write(`${server.versionLine(startup)}\n`);
		return 0;
	}
	try {
		const job = words.find((word) => OTHER_JOBS.test(word));
		if (job !== undefined) throw new Refusal([`swarmlab does not simulate ${name} ${job}`]);
		if (world.memory.has(RUNNING)) throw server.second(startup);
		return yield* run(server, startup);
	} catch (error) {
		// The server was stopped by a signal during startup.
		if (error instanceof Signal) return 0;
		const refusal =
			error instanceof FileError ? refusalOfOurs(`${name} can't use ${error.path}: ${error.text}.`) : error;
		if (!(refusal instanceof Refusal)) throw error;
		yield* world.stderr.write(refusal.message);
		return refusal.code;
	}
}

function* run(server: DatabaseServer, startup: Startup): Process<number> {
	const { world } = startup;
	world.memory.set(RUNNING, true);
	try {
		const database = yield* server.open(startup);
		if (!(yield* listen(world, database.ports, database.handler))) return 1;
		yield* database.ready();
		let signal = yield* world.signal();
		while (signal === 'SIGHUP') signal = yield* world.signal();
		yield* database.stop(signal);
		return 0;
	} finally {
		world.memory.delete(RUNNING);
	}
}
