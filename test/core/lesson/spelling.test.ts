import { expect, test } from 'vitest';
import { respelled } from '../../../src/cli/lessons/curious/respell.ts';
import { World } from '../../../src/common/eager-world.ts';
import { emptySwarm } from '../../../src/core/drill/input.ts';
import { DEFAULT_ERA } from '../../../src/core/era/era.ts';
import { holds } from '../../../src/core/lesson/expressions/evaluate.ts';
import { meansTheSame } from './same-meaning.ts';
import { Evidence } from '../../../src/core/lesson/snapshot/evidence.ts';
import { takeSnapshot } from '../../../src/core/lesson/snapshot/snapshot.ts';

/** Each case has a command line, followed by goal expressions that must be true once it has run. */
const STATEMENTS: [string, ...string[]][] = [
	[
		`echo 'services: { a: { image: nginx } }' > a.yaml; docker stack up shop -dca.yaml --prune=true`,
		"ran('docker stack deploy --compose-file a.yaml --detach --prune')",
		"ran('docker stack deploy -c --compose-file=a.yaml shop')",
		"ran('docker stack up -dca.yaml') && printed('docker stack deploy', 'Creating service')",
		"!ran('docker stack deploy !--prune') && !ran('docker stack deploy --quiet') && ran('docker stack deploy !-q')",
		"programs.exists(p, p.name == 'docker stack deploy' && p.args == ['shop', '-dca.yaml', '--prune=true'])",
		"programs.exists(p, p.name == 'docker stack deploy' && printed(p, 'Creating') && !printed(p, 'Removing'))",
		"!programs.exists(p, p.name == 'docker stack up')"
	],
	['docker stack down shop', "ran('docker stack rm shop') && ran('docker stack remove') && !ran('docker stack ls')"],
	[
		'docker container run -dp 81:80 --name=web nginx -v',
		"runs('docker run --detach --publish 81:80 --name web').size() == 1 && runs('docker container run -pd').size() == 1",
		"runs('docker run --volume').size() == 0"
	],
	['docker ps --all=false -q', "ran('docker container list --quiet !--all') && !ran('docker ps -a')"],
	['docker service ls -h; docker swarm -h', "!ran('docker service ls') && ran('docker help swarm')"],
	['docker -v', "ran('mgr1$ docker --version') && printed('docker -v', 'Docker version') && ran('docker help')"],
	['docker --help; docker version', "!ran('docker --version')"],
	['docker stack up --nonsense', "lastFailed('docker stack deploy')"],
	['docker-compose --file=a.yaml config -q', "ran('docker compose -f a.yaml config --quiet')"]
];

test('goals recognize a docker command in any spelling', () => {
	const world = new World(emptySwarm(DEFAULT_ERA));
	const evidence = new Evidence(world.sim, world.view, () => {});
	const untrue = STATEMENTS.flatMap(([line, ...statements], step) => {
		evidence.enter(step);
		const before = takeSnapshot(world.view, evidence);
		world.run('mgr1', line, () => {});
		world.sim.runUntil(world.sim.now + 20_000);
		return statements.filter((one) => !holds(one, takeSnapshot(world.view, evidence), before));
	});
	console.log(`${STATEMENTS.flat().length - STATEMENTS.length} statements`);
	expect(untrue).toEqual([]);
});

test.each([
	['docker stack deploy -d -c a.yaml shop', 'docker stack up shop --compose-file=a.yaml --detach'],
	['docker run -dp 80:80 nginx ls -l | wc -l', 'docker container run --publish=80:80 --detach nginx ls -l | wc -l'],
	["docker --context live ps --format '{{.ID}} x'", "docker -c live container ps --format='{{.ID}} x'"],
	[
		'docker swarm join --token {{worker-token}} {{node-address a}}:1',
		'docker swarm join {{node-address a}}:1 --token={{worker-token}}'
	],
	['sudo docker compose -f ~/a.yaml up -d > log', 'sudo docker compose --file ~/a.yaml up --detach > log'],
	['docker service rm -- web && docker node ls', 'docker service remove -- web && docker node list'],
	['docker exec {{task web.1}} ls', 'docker container exec {{task web.1}} ls']
])('%s has another spelling', (card, other) => {
	expect(respelled(card)).toBe(other);
	expect(meansTheSame(other.replace(/\{\{\w.*?\}\}/g, 'value'), card, DEFAULT_ERA)).toBe(true);
});

test('a spelling is valid for its version of Docker', () => {
	expect(respelled('docker ps -a && docker node ls', '1.12.3')).toBe('docker ps --all && docker node list');
	for (const line of ['docker swarm init', 'docker node ls --help', 'docker node ls --nonsense', 'ls -l'])
		expect(respelled(line)).toBe(line);
});

test.each([
	['docker service scale web=3', 'docker service scale web=4'],
	['docker stack up -c a.yaml shop', 'docker stack deploy --prune -c a.yaml shop'],
	['docker run nginx -d', 'docker run -d nginx'],
	['docker -H a ps', 'docker ps'],
	['echo a > b', 'echo a > c']
])("%s isn't %s", (typed, card) => expect(meansTheSame(typed, card, DEFAULT_ERA)).toBe(false));
