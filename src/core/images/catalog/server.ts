import type { Connection } from '../../sim/net/connection.ts';
import { Signal, sleep, type Process } from '../../sim/process.ts';
import type { ContainerProgram, ContainerWorld } from '../../engine/runtime/program.ts';
import { serveHttp } from '../../formats/http/server.ts';
import { listen } from '../../engine/runtime/listen.ts';
import type { ImageFacts, Running } from './facts.ts';
import { refusalOfOurs } from '../common/databases/startup.ts';
import { noteLeftOut, questionOf } from './left-out.ts';
import { unmetNeed } from './needs.ts';
import { respondTo } from './pages.ts';
import { findOthers } from './waits-for.ts';

/** The program of one image. */
export interface Service {
	/** As it is called: 'postgres', 'mysqld' */
	name: string;
	facts: ImageFacts;
	running: Running;
	tag: string;
	/** '18.1' */
	version: string;
}

/** Whether a condition is one of this tag's. */
export function isMeant({ tags }: { tags?: string }, { tag, version }: Service): boolean {
	return tags === undefined || [tag, version].some((name) => new RegExp(tags).test(name));
}

/** In a container's memory: its server. */
const SERVER = 'server';

/** Their configuration says which ports they open: those that were published, too. */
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

/** What programs print that end by themselves. */
const LAST_WORDS: Readonly<Record<string, string>> = {
	'hello-world':
		'\nHello from Docker!\nYour client asked the daemon, the daemon got the image and ran it, and here is what it printed.\n\n',
	'minio/minio': 'minio: To start a server, use the command: server /data\n'
};

/**
 * A program that needs its settings, takes its time and then listens, as the facts have it. Called once more in the same
 * container it tells whether it's up: so the health checks work that images bring along.
 */
export function server(service: Service): ContainerProgram {
	const { running } = service;
	return {
		name: service.name,
		handles: running.exitOnSigterm === 137 ? [] : ['SIGTERM', 'SIGINT', 'SIGQUIT', 'SIGHUP', 'SIGWINCH'],
		*main(world) {
			const first = world.memory.get(SERVER) as { isReady: boolean } | undefined;
			const question = questionOf(service, world);
			if (first && question !== 'version' && question !== 'help') return probe(service, world, first.isReady);
			if (question !== undefined) return yield* answerQuestion(service, world, question);
			if (isProbe(service, world)) return probe(service, world, false);
			const problem = unmetNeed(service, world);
			if (problem) {
				yield* world.stderr.write(refusalOfOurs(`${service.facts.name} can't start. ${problem.text}`).message);
				return problem.exit;
			}
			if (running.endsByItself && !world.argv.includes('server')) {
				yield* world.stdout.write(LAST_WORDS[service.facts.name] ?? '');
				return running.endsWith ?? 0;
			}
			noteLeftOut(service, world);
			const state = { isReady: false };
			world.memory.set(SERVER, state);
			try {
				return yield* run(service, world, state);
			} catch (error) {
				// Stopped while it was starting.
				if (error instanceof Signal) return exitCode(service);
				throw error;
			} finally {
				world.memory.delete(SERVER);
			}
		}
	};
}

/** Whether a command only asks how the server is doing, and never starts one. */
function isProbe({ running }: Service, { argv }: ContainerWorld): boolean {
	const check = running.healthcheck?.test.split(' ||')[0];
	return argv.join(' ') === check || /^-*(health(-?check)?|status|ping)$/.test(argv[1] ?? '');
}

/** An image's own health check needs no note. */
function probe({ running, facts }: Service, world: ContainerWorld, isReady: boolean): number {
	const command = world.argv.slice(0, 2).join(' ');
	if (!running.healthcheck?.test.includes(command))
		world.machine.sim.notes.show(`Swarmlab doesn't simulate \`${command}\`. It succeeds whenever ${facts.name} is up.`);
	return isReady ? 0 : 1;
}

function* answerQuestion({ name, version }: Service, world: ContainerWorld, question: string): Process<number> {
	const command = [name, ...world.argv.slice(1)].join(' ');
	if (question !== 'version') {
		yield* world.stderr.write(`swarmlab does not simulate ${command}\n`);
		return 1;
	}
	world.machine.sim.notes.show(
		`Swarmlab only prints the image's version for \`${command}\`, not the program's own text.`
	);
	yield* world.stdout.write(`${name} ${version}\n`);
	return 0;
}

function* run(service: Service, world: ContainerWorld, state: { isReady: boolean }): Process<number> {
	const { running, facts } = service;
	const problem = yield* findOthers(service, world);
	if (problem !== undefined) {
		yield* world.stderr.write(refusalOfOurs(`${facts.name} can't start. ${problem}`).message);
		return 1;
	}
	yield* sleep((running.startsSeconds ?? 1) * 1000);
	const ports = [...ownPorts(running, world), ...(CONFIGURED.includes(facts.name) ? world.published : [])];
	const handler = running.speaks === 'http' ? web(service, world) : quiet;
	if (!(yield* listen(world, [...new Set(ports)], handler))) return 1;
	state.isReady = true;
	yield* readyLine(service, world, ports);
	const stop = running.stopSignal ?? 'SIGTERM';
	for (;;) {
		const signal = yield* world.signal();
		if (signal === stop || !['SIGHUP', 'SIGWINCH'].includes(signal)) return exitCode(service);
	}
}

/** TCP ports; many programs take the main one from PORT. */
function ownPorts(running: Running, world: ContainerWorld): number[] {
	const ports = (running.ports ?? []).filter((port) => port.endsWith('/tcp')).map((port) => Number.parseInt(port));
	const given = running.env?.['PORT'] === undefined ? undefined : Number(world.env.get('PORT'));
	return given ? [given, ...ports.slice(1)] : ports;
}

function web(service: Service, world: ContainerWorld): (connection: Connection) => Process<number> {
	return (connection) => serveHttp(connection, (request) => respondTo(service, world, request));
}

/** Takes a connection and whatever comes, until the client has enough; ZooKeeper says that it's fine. */
function* quiet(connection: Connection): Process<number> {
	for (;;) {
		const chunk = yield* connection.read();
		if (chunk === undefined) return 0;
		if (!chunk.startsWith('ruok')) continue;
		yield* connection.write('imok');
		return 0;
	}
}

function* readyLine({ name, running }: Service, world: ContainerWorld, ports: readonly number[]): Process<void> {
	const at = new Date(world.machine.sim.wallMs).toISOString();
	const port = running.mainPort ?? ports[0];
	if (port === undefined) yield* world.stdout.write(`${at} ${name} is running\n`);
	else yield* world.stdout.write(`${at} ${name} is listening on port ${[...new Set(ports)].join(', ')}\n`);
}

/** Java's virtual machine reports the signal; others end well unless the facts say otherwise. */
function exitCode({ name, running }: Service): number {
	return running.exitOnSigterm ?? (name === 'java' ? 143 : 0);
}
