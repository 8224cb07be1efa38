// A page loads most of the simulation when somebody needs it. The run must not show that it came late.
import { expect, test } from 'vitest';
import { allRoutes } from '../../../src/core/api/late.ts';
import {
	allCommands,
	engineCommands,
	imageCommands,
	containerCommands,
	serviceCommands,
	swarmCommands
} from '../../../src/core/docker/commands/late.ts';
import {
	composeSoftware,
	dockerClient,
	oldClient,
	oldCommands,
	oldSwarmCommands
} from '../../../src/core/docker/late.ts';
import { serviceChange, serviceProgress } from '../../../src/core/docker/commands/service/late.ts';
import { templateSoftware } from '../../../src/core/docker/format/late.ts';
import {
	clusterObjects,
	containerRequests,
	containerSoftware,
	daemonApi,
	imageWorkshop,
	taskSoftware
} from '../../../src/core/engine/late.ts';
import { publicImages } from '../../../src/core/engine/registry/registry.ts';
import { plainShell, shellLanguage } from '../../../src/core/shell/late.ts';
import { everydayPrograms, networkPrograms, textPrograms, utilities } from '../../../src/core/shell/programs/table.ts';
import type { Late } from '../../../src/core/sim/late.ts';
import { internet } from '../../../src/core/sim/uplink.ts';
import { placeholders, serviceSoftware, swarmMode } from '../../../src/core/swarm/late.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION, type Recording } from '../../../src/core/world/recording.ts';
import { wholeWorld } from '../../../src/core/world/whole-world.ts';

const START: Recording = {
	version: RECORDING_VERSION,
	seed: 5,
	era: '28.2',
	cluster: { machines: numberedMachines(1, 2), formed: true, network: DEFAULT_NETWORK },
	lesson: '',
	inputs: [],
	end: 0
};

/**
 * Types lines into a world to which these parts only come when they're asked for, and lives through its recording again with
 * all of them there.
 * @param meanwhile typed whenever the world stands still
 * @returns names of the parts in the order they were asked for
 */
function live(start: Recording, parts: readonly Late<unknown>[], lines: readonly string[], meanwhile = ''): string[] {
	const asked: string[] = [];
	let arrive = (): void => {};
	const install = parts.map((part) => {
		const value = part.loaded;
		const put = (): void => part.comesFrom({ value });
		part.comesFrom({
			fetch: (arrived) => {
				asked.push(part.name);
				arrive = () => arrived(() => value);
			}
		});
		return put;
	});
	const machine = start.cluster.machines[0]!.name;
	const world = wholeWorld(start);
	try {
		for (const line of lines) {
			world.terminal(machine).input(`${line}\r`);
			const end = world.sim.now + 30_000;
			while (!world.sim.runUntil(end)) {
				const { now } = world.sim;
				world.terminal(machine).input(meanwhile);
				expect(world.sim.runUntil(now)).toBe(false);
				expect(world.sim.now).toBe(now);
				arrive();
			}
		}
	} finally {
		for (const put of install) put();
	}
	const replayed = wholeWorld(world.recording());
	replayed.sim.runUntil(world.sim.now);
	expect(replayed.sim.trace.hash()).toBe(world.sim.trace.hash());
	expect(world.view.commands.length).toBeGreaterThanOrEqual(lines.length);
	for (const { line, code } of world.view.commands) expect(code, line).toBe(0);
	return asked;
}

test('a world that has to wait for the table of images lives through the same bytes, also when somebody types meanwhile', () => {
	const parts = [publicImages];
	expect(live(START, parts, ['docker service create -d --name web --replicas 2 nginx:alpine'])).toEqual([]);
	const db = 'docker service create --name db -e POSTGRES_PASSWORD=x --replicas 2 postgres:16';
	expect(live(START, parts, [db], 'docker ps\r')).toEqual([publicImages.name]);
});

test('so does one that has to wait for the internet', () => {
	const line = 'ping -c 1 mgr1; ping -c 2 docker.com; curl -sI https://www.docker.com';
	expect(live(START, [internet], [line])).toEqual([internet.name]);
});

test('so does one that has to wait for the code of programs', () => {
	const line = "docker node ls | awk '{print $2}' | sed s/^/node:/ | sort";
	expect(live(START, [shellLanguage, textPrograms, utilities, networkPrograms], [line]).length).toBeGreaterThan(2);
});

test('so does a swarm that has to wait for all that services and containers need', () => {
	const parts = [clusterObjects, containerSoftware, serviceCommands, serviceProgress, serviceSoftware];
	const lines = [
		'docker service create --name web -p 80:80 --replicas 2 nginx:alpine',
		'docker run -d --name own --network bridge nginx:alpine',
		'docker network create -d overlay --attachable back',
		'docker run -d --network back traefik/whoami',
		'docker service update --image httpd:alpine web',
		'curl -s mgr1'
	];
	expect(live(START, parts, lines, 'docker ps\r').sort()).toEqual(parts.map(({ name }) => name).sort());
	const attached = ['docker network create -d overlay --attachable back', 'docker run -d --network back nginx:alpine'];
	expect(live(START, [containerSoftware, serviceSoftware], attached)).toHaveLength(2);
});

test.each(['28.2', '19.03', '1.12.3'] as const)(
	'so does a first swarm with Docker %s, of which only the prompt is there',
	(era) => {
		const cluster = { machines: numberedMachines(1, 0), formed: false, network: DEFAULT_NETWORK };
		const swarm = [daemonApi, swarmMode, taskSoftware];
		const rest = [
			allCommands,
			allRoutes,
			oldCommands,
			composeSoftware,
			containerRequests,
			containerCommands,
			engineCommands,
			imageCommands,
			swarmCommands,
			placeholders,
			serviceChange,
			shellLanguage,
			templateSoftware,
			utilities
		];
		const client = era === '1.12.3' ? [oldClient, oldSwarmCommands] : [dockerClient, serviceProgress];
		const soon = [plainShell, everydayPrograms, ...client, ...swarm];
		const lines = [
			'docker swarm init',
			'docker service create --name web -p 80:80 --replicas 2 nginx:alpine',
			'docker service scale web=3',
			...['docker service ls', 'docker service ps web', 'docker node ls', 'curl -s mgr1', 'ls', 'cat /etc/hostname'],
			'docker service rm web'
		];
		const asked = live({ ...START, era, cluster }, [...soon, ...rest], lines, 'ls /\r');
		expect(asked.sort()).toEqual(soon.map(({ name }) => name).sort());
	}
);

test.each(['28.2', '1.12.3'] as const)(
	'what lessons often run with Docker %s needs neither all commands, nor templates, nor the parser',
	(era) => {
		const lines = [
			'docker service create --name web \\\r  --replicas 2 nginx:alpine',
			'sleep 1; docker service inspect web',
			'docker network create -d overlay back',
			'docker pull nginx:alpine; docker images',
			'docker run -d --name own nginx:alpine',
			...['docker ps', 'docker logs own', 'docker inspect own', 'docker rm -f own', 'docker info', 'docker version']
		];
		const rare = [allCommands, imageWorkshop, shellLanguage, templateSoftware];
		const often = [containerCommands, imageCommands, swarmCommands];
		expect(live({ ...START, era }, [...rare, ...often], lines)).toHaveLength(often.length);
		const formatted = ["docker service inspect -f '{{.ID}}' web", "docker ps --format '{{.ID}}'"];
		expect(live({ ...START, era }, rare, [lines[0]!, ...formatted])).toEqual([
			shellLanguage.name,
			templateSoftware.name
		]);
	}
);
