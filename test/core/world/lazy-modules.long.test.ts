// Tests that loading the simulation's lazy modules on demand, as the page does, doesn't change the result of a run.
import { expect, test, vi } from 'vitest';
import { FIRST_COMMAND, modulesOf } from '../../../src/app/simulation/worker/lazy.ts';
import type { EraId } from '../../../src/core/era/era.ts';
import { lessonRecording } from '../../../src/core/lesson/run/lesson-recording.ts';
import { WorldMachines } from '../../../src/core/lesson/run/world-machines.ts';
import { LazyModule } from '../../../src/core/sim/lazy.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION, type Recording } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { APPLICATIONS } from '../../../src/core/images/table.ts';
import { findLessons } from '../../../src/site/find-lessons.ts';
import { courseLesson } from '../../course/course.ts';

const startOf = (era: EraId): Recording => ({
	version: RECORDING_VERSION,
	seed: 5,
	era,
	cluster: { machines: numberedMachines(1, 1), formed: false, network: DEFAULT_NETWORK },
	lesson: '',
	inputs: [],
	end: 0
});

/**
 * Types lines into a world that loads lazy modules on demand, then replays its recording with all modules loaded.
 * @param meanwhile text to type on the other machine whenever the world is waiting for a module
 * @returns names of the lazy modules in the order they were awaited
 */
function live(start: Recording, lines: readonly string[], meanwhile = ''): string[] {
	const { first, next, rest } = modulesOf(start);
	const missing = new Set([...first, ...next, ...rest, ...Object.values(APPLICATIONS).map(({ code }) => code)]);
	const isLoaded = vi.spyOn(LazyModule.prototype, 'isLoaded', 'get').mockImplementation(function (this: LazyModule) {
		return !missing.has(this);
	});
	const loaded = vi.spyOn(LazyModule.prototype, 'loaded', 'get').mockImplementation(function (this: LazyModule) {
		if (missing.has(this)) throw new Error(`${this.name} was used without waiting for it`);
		return Reflect.get(this, 'module');
	});
	const awaited: string[] = [];
	const world = new World(start);
	const { sim } = world;
	sim.canWait = true;
	try {
		for (const line of lines) {
			world.terminal('mgr1').input(`${line}\r`);
			for (const end = sim.now + 30_000; !sim.runUntil(end);) {
				const { now, pendingModule } = sim;
				if (meanwhile) world.terminal('wrk1').input(meanwhile);
				expect([sim.runUntil(end), sim.step(), sim.now]).toEqual([false, false, now]);
				awaited.push(pendingModule!.name);
				for (const one of FIRST_COMMAND.includes(pendingModule!) ? FIRST_COMMAND : [pendingModule!])
					missing.delete(one);
			}
		}
	} finally {
		isLoaded.mockRestore();
		loaded.mockRestore();
	}
	const replayed = new World(world.recording());
	replayed.sim.runUntil(sim.now);
	expect(replayed.sim.trace.hash()).toBe(sim.trace.hash());
	expect(world.view.commands.length).toBeGreaterThanOrEqual(lines.length);
	for (const { line, code } of world.view.commands) expect(code, line).toBe(0);
	return awaited;
}

test.each(['28.2', '19.03', '1.12.3'] as const)(
	"the first commands with Docker %s don't wait for the remaining modules",
	(era) => {
		const start = startOf(era);
		const awaited = live(start, ['docker swarm init', 'docker node ls', 'docker service ls']);
		expect(awaited.length).toBeGreaterThan(0);
		const { first, next } = modulesOf(start);
		expect([...first, ...next].map(({ name }) => name)).toEqual(expect.arrayContaining(awaited));
	}
);

test.each(['28.2', '1.12.3'] as const)(
	"typing while a module is loading doesn't change a run with Docker %s",
	(era) => {
		const start = startOf(era);
		const lines = [
			'docker swarm init',
			"docker node ls | awk '{print $2}' | sort",
			'docker service create --name db -e POSTGRES_PASSWORD=x postgres:16',
			'docker network create -d overlay back',
			'docker ps'
		];
		expect(live(start, lines, 'cd\r')).toEqual(expect.arrayContaining(modulesOf(start).rest.map(({ name }) => name)));
	}
);

test('an application is only loaded when one of its programs runs', () => {
	const lines = [
		'docker pull httpd',
		'docker run -d -p 6379:6379 redis',
		'redis-cli ping',
		'docker run -d traefik/whoami',
		'docker run postgres:16 psql --version'
	];
	const names = Object.values(APPLICATIONS).map(({ code }) => code.name);
	expect(live(startOf('28.2'), lines).filter((name) => names.includes(name))).toEqual([
		'Redis',
		'whoami',
		'PostgreSQL'
	]);
});

test.each([
	'docker system df',
	'docker info && docker version && docker login -u a -p b || true',
	'ip addr && ip route && free',
	'ss -ltn',
	'df',
	'ps aux && top -bn1 && uptime',
	'docker swarm init && journalctl -u docker -n 5 --no-pager',
	'docker swarm init && ufw --force enable && iptables -S',
	'systemctl enable --now docker && systemctl status docker && mount -a',
	'apt-get update && apt-get install -y docker.io || true',
	'docker swarm init && docker swarm leave --force && systemctl restart docker',
	'docker swarm init && docker service create --no-resolve-image nginx',
	`docker swarm init && curl -f --unix-socket /var/run/docker.sock -H 'Content-Type: application/json' -d '{"TaskTemplate":{"ContainerSpec":{"Image":"nginx"}}}' http://d/v1.26/services/create`
])('`%s` waits for all the modules that it needs', (line) => {
	expect(live(startOf('28.2'), [line]).length).toBeGreaterThan(0);
});

test("a world that can't load modules names the missing one instead of hanging", () => {
	const { sim } = new World(startOf('28.2'));
	const needs = function* () {
		yield* new LazyModule('a table').load();
		return 0;
	};
	sim.root.spawn(needs(), { name: 'needs' });
	expect(() => sim.runUntil(10)).toThrow('a table');
});

test("a solution's command runs to its end, although its lazy modules have to load first", () => {
	const start = startOf('28.2');
	const { first, next, rest } = modulesOf(start);
	const missing = new Set([...first, ...next, ...rest]);
	const isLoaded = vi.spyOn(LazyModule.prototype, 'isLoaded', 'get').mockImplementation(function (this: LazyModule) {
		return !missing.has(this);
	});
	const world = new World(start);
	world.sim.canWait = true;
	const machines = new WorldMachines(world);
	try {
		for (const text of ['docker swarm init', 'docker service create nginx']) {
			const play = machines.run({ node: 'mgr1', text });
			let next = play.next();
			for (; !next.done; next = play.next()) missing.delete(world.sim.pendingModule!);
			expect(next.value).toMatchObject({ code: 0 });
		}
	} finally {
		isLoaded.mockRestore();
	}
});

test('the modules that the page loads at startup are enough to create a world', () => {
	const { files } = findLessons(['lessons']);
	const ofLessons = files
		.filter(({ language }) => language === 'en')
		.map((file) => lessonRecording(courseLesson(file)));
	const usual = startOf('29');
	const withFiles = Object.entries({
		'/etc/exports': '/root *(rw)\n',
		'/etc/fstab': 'tmpfs /opt tmpfs defaults 0 0\n',
		'/etc/ufw/ufw.conf': 'ENABLED=no\n',
		'/etc/iptables/rules.v4': '*filter\nCOMMIT\n',
		'/etc/systemd/system/docker.service.d/own.conf': '[Service]\n'
	}).map(([path, text]) => ({
		...usual,
		lesson: path,
		cluster: { ...usual.cluster, formed: true, files: [{ machine: 'mgr1', path, text }] }
	}));
	let start: readonly LazyModule[] = [];
	const isLoaded = vi.spyOn(LazyModule.prototype, 'isLoaded', 'get').mockImplementation(function (this: LazyModule) {
		return start.includes(this);
	});
	const loaded = vi.spyOn(LazyModule.prototype, 'loaded', 'get').mockImplementation(function (this: LazyModule) {
		if (!this.isLoaded) throw new Error(`${this.name} was used without waiting for it`);
		return Reflect.get(this, 'module');
	});
	try {
		for (const recording of [...ofLessons, ...withFiles]) {
			({ start } = modulesOf(recording));
			expect.soft(() => new World(recording), recording.lesson).not.toThrow();
		}
	} finally {
		isLoaded.mockRestore();
		loaded.mockRestore();
	}
	console.log(`${ofLessons.length} lessons and incidents`);
	expect(ofLessons.length).toBeGreaterThan(0);
});
