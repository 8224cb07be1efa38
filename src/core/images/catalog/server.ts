import type { Connection } from '../../sim/net/connection.ts';
import { Signal, sleep, type Process } from '../../sim/process.ts';
import type { ContainerProgram, ContainerSys } from '../../engine/runtime/program.ts';
import { serveHttp } from '../../formats/http/server.ts';
import { listen } from '../../engine/runtime/listen.ts';
import type { ImageFacts, RuntimeFacts } from './facts.ts';
import { genericStartupError, noteSkippedEntrypoint, takeLaunch } from '../common/databases/startup.ts';
import { noteLimitations, infoCommandOf } from './limitations.ts';
import { unmetRequirement } from './requirements.ts';
import { placeholderResponse } from './pages.ts';
import { waitForDependencies } from './dependencies.ts';

/** Describes the main program of a catalog image. */
export interface MainProgram {
	/** The executable's name, such as 'postgres' or 'mysqld'. */
	name: string;
	facts: ImageFacts;
	running: RuntimeFacts;
	tag: string;
	/** The version that the tag resolves to, such as '18.1'. */
	version: string;
}

/** Returns true if a requirement or dependency applies to the image's tag or version. */
export function appliesToTag({ tags }: { tags?: string }, { tag, version }: MainProgram): boolean {
	return tags === undefined || [tag, version].some((name) => new RegExp(tags).test(name));
}

/** Key of the running server's state in the container's `memory` map. */
const SERVER = 'server';

/** Images whose ports depend on their configuration. They're assumed to also listen on every published port. */
const CONFIGURED = [
	'caddy',
	'dockerflow/docker-flow-proxy',
	'jwilder/nginx-proxy',
	'kong',
	'nginxdemos/hello',
	'stefanprodan/caddy',
	'traefik',
	'varnish'
];

/** The output of images whose default command exits immediately. */
const ONE_SHOT_OUTPUT: Readonly<Record<string, string>> = {
	'hello-world':
		'\nHello from Docker!\nYour client asked the daemon, the daemon got the image and ran it, and here is what it printed.\n\n',
	'minio/minio': 'minio: To start a server, use the command: server /data\n'
};

/**
 * Creates a generic server from facts.json. It checks its required settings, waits for its startup time, and then
 * listens. If it's run again in the same container, it acts as a health check for the first instance.
 */
export function genericServer(service: MainProgram): ContainerProgram {
	const { running } = service;
	return {
		name: service.name,
		handles: running.exitOnSigterm === 137 ? [] : ['SIGTERM', 'SIGINT', 'SIGQUIT', 'SIGHUP', 'SIGWINCH'],
		*main(sys) {
			const first = sys.memory.get(SERVER) as { isReady: boolean } | undefined;
			const infoCommand = infoCommandOf(service, sys);
			if (first && infoCommand !== 'version' && infoCommand !== 'help') return probe(service, sys, first.isReady);
			if (infoCommand !== undefined) return yield* runInfoCommand(service, sys, infoCommand);
			if (isProbe(service, sys)) return probe(service, sys, false);
			const problem = unmetRequirement(service, sys);
			if (problem) {
				yield* sys.stderr.write(genericStartupError(`${service.facts.name} can't start. ${problem.text}`).message);
				return problem.exit;
			}
			if (running.endsByItself && !sys.argv.includes('server')) {
				yield* sys.stdout.write(ONE_SHOT_OUTPUT[service.facts.name] ?? '');
				return running.endsWith ?? 0;
			}
			noteLimitations(service, sys);
			const preparesData = running.volumes && running.entrypoint?.some((word) => word.includes('entrypoint'));
			if (preparesData && !takeLaunch(sys)) noteSkippedEntrypoint(sys, service.facts.name);
			const state = { isReady: false };
			sys.memory.set(SERVER, state);
			try {
				return yield* run(service, sys, state);
			} catch (error) {
				// The server was stopped by a signal during startup.
				if (error instanceof Signal) return exitCode(service);
				throw error;
			} finally {
				sys.memory.delete(SERVER);
			}
		}
	};
}

/** Returns true if the command is a health or status check, which must not start a server. */
function isProbe({ running }: MainProgram, { argv }: ContainerSys): boolean {
	const check = running.healthcheck?.test.split(' ||')[0];
	return argv.join(' ') === check || /^-*(health(-?check)?|status|ping)$/.test(argv[1] ?? '');
}

/**
 * Returns 0 if the server is ready, and 1 otherwise. Warns that the command isn't simulated, unless it's the image's
 * built-in health check.
 */
function probe({ running, facts }: MainProgram, sys: ContainerSys, isReady: boolean): number {
	const command = sys.argv.slice(0, 2).join(' ');
	if (!running.healthcheck?.test.includes(command))
		sys.machine.sim.notes.show(`Swarmlab doesn't simulate \`${command}\`. It succeeds whenever ${facts.name} is up.`);
	return isReady ? 0 : 1;
}

function* runInfoCommand({ name, version }: MainProgram, sys: ContainerSys, infoCommand: string): Process<number> {
	const command = [name, ...sys.argv.slice(1)].join(' ');
	if (infoCommand !== 'version') {
		yield* sys.stderr.write(`swarmlab does not simulate ${command}\n`);
		return 1;
	}
	sys.machine.sim.notes.show(
		`Swarmlab only prints the image's version for \`${command}\`, not the program's own text.`
	);
	yield* sys.stdout.write(`${name} ${version}\n`);
	return 0;
}

function* run(service: MainProgram, sys: ContainerSys, state: { isReady: boolean }): Process<number> {
	const { running, facts } = service;
	const problem = yield* waitForDependencies(service, sys);
	if (problem !== undefined) {
		yield* sys.stderr.write(genericStartupError(`${facts.name} can't start. ${problem}`).message);
		return 1;
	}
	yield* sleep((running.startsSeconds ?? 1) * 1000);
	const ports = [...listenPorts(running, sys), ...(CONFIGURED.includes(facts.name) ? sys.published : [])];
	const handler = running.speaks === 'http' ? httpHandler(service, sys) : discardInput;
	if (!(yield* listen(sys, [...new Set(ports)], handler))) return 1;
	state.isReady = true;
	yield* readyLine(service, sys, ports);
	const stop = running.stopSignal ?? 'SIGTERM';
	for (;;) {
		const signal = yield* sys.signal();
		if (signal === stop || !['SIGHUP', 'SIGWINCH'].includes(signal)) return exitCode(service);
	}
}

/** Returns the TCP ports to listen on. If the image defines the PORT variable, its value replaces the first port. */
function listenPorts(running: RuntimeFacts, sys: ContainerSys): number[] {
	const ports = (running.ports ?? []).filter((port) => port.endsWith('/tcp')).map((port) => Number.parseInt(port));
	const given = running.env?.['PORT'] === undefined ? undefined : Number(sys.env.get('PORT'));
	return given ? [given, ...ports.slice(1)] : ports;
}

function httpHandler(service: MainProgram, sys: ContainerSys): (connection: Connection) => Process<number> {
	return (connection) => serveHttp(connection, (request) => placeholderResponse(service, sys, request));
}

/** Discards incoming data until the client disconnects. ZooKeeper's `ruok` health check gets the reply `imok`. */
function* discardInput(connection: Connection): Process<number> {
	for (;;) {
		const chunk = yield* connection.read();
		if (chunk === undefined) return 0;
		if (!chunk.startsWith('ruok')) continue;
		yield* connection.write('imok');
		return 0;
	}
}

function* readyLine({ name, running }: MainProgram, sys: ContainerSys, ports: readonly number[]): Process<void> {
	const at = new Date(sys.machine.sim.wallMs).toISOString();
	const port = running.mainPort ?? ports[0];
	if (port === undefined) yield* sys.stdout.write(`${at} ${name} is running\n`);
	else yield* sys.stdout.write(`${at} ${name} is listening on port ${[...new Set(ports)].join(', ')}\n`);
}

/** Returns the exit code after a stop signal. The default is 143 (128 + SIGTERM) for Java and 0 for other programs. */
function exitCode({ name, running }: MainProgram): number {
	return running.exitOnSigterm ?? (name === 'java' ? 143 : 0);
}
