// Reproduces what a repair can do to other parts of a swarm, and tests that the entry prevents it or says so.
import { expect, test } from 'vitest';
import { cautionsFor } from '../../../src/core/lesson/errors/caution.ts';
import { proseOf } from '../../../src/core/lesson/errors/uncopyable.ts';
import { numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { errors as words } from '../../../src/languages/en/errors.ts';
import { readErrors } from '../../../src/site/errors/read-errors.ts';
import { commandsIn } from './printed.ts';
import { ScriptedSwarm } from './scripted-swarm.ts';

const entries = readErrors('lessons', 'en');
const entryOf = (id: string): (typeof entries)[number] => entries.find((entry) => entry.id === id)!;
const swarmWith = (workers: number): ScriptedSwarm =>
	new ScriptedSwarm({ machines: numberedMachines(1, workers), formed: true, network: '192.168.1.' }, 1);

/** Returns what the page says in an entry, including the cautions that it adds. */
function textOf(id: string): string {
	const entry = entryOf(id);
	const commands = [...commandsIn(entry.example!.fix), entry.example!.retry.text];
	return [...proseOf(entry), ...commands.flatMap(cautionsFor).map((caution) => words.cautions[caution])].join('\n');
}

const REDIS = 'docker exec $(docker ps -q) redis-cli';
const COMPOSE = `mkdir /srv/db; echo 'services: { db: { image: redis, volumes: ["/srv/db:/data"] } }' > compose.yaml; docker compose -p app up -d`;

test.each([
	{
		id: 'constraints',
		before:
			'docker node update --label-add disk=hdd mgr1; docker service create -q --constraint node.labels.disk==hdd redis',
		look: "docker service ls --format '{{.Replicas}}'",
		harm: /^0\/1/,
		says: /replaces the value.*tasks that need the old value stop/
	},
	{
		id: 'name-not-resolved',
		before: `docker network create -d overlay backend; docker service create -q --name api --constraint node.role==manager redis; ${REDIS} set a 1`,
		look: `${REDIS} dbsize`,
		harm: /^0/,
		says: /empty anonymous volumes.*\.Mounts/
	},
	{
		id: 'port-allocated',
		before: 'docker service create -q --name web --mode global -p mode=host,published=80,target=80 nginx',
		look: 'curl -sS 127.0.0.1',
		harm: /Failed to connect/,
		says: /old port also closes/
	}
])('$id announces what its repair does to a working service', ({ id, before, look, harm, says }) => {
	const swarm = swarmWith(0);
	expect(swarm.run('mgr1', before).code).toBe(0);
	expect(swarm.run('mgr1', look).output).not.toMatch(harm);
	for (const action of entryOf(id).example!.fix) swarm.play(action);
	expect(swarm.run('mgr1', look).output).toMatch(harm);
	expect(textOf(id)).toMatch(says);
});

test.each(['compose-version', 'value-type'])('%s says to stop Compose, whose database keeps running', (id) => {
	const swarm = swarmWith(0);
	swarm.script([`mgr1$ ${COMPOSE}`, `mgr1$ ${entryOf(id).example!.retry.text}`, '# wait 20s']);
	expect(swarm.run('mgr1', "docker ps --format '{{.Mounts}}'").output).toBe('/srv/db\n/srv/db\n');
	expect(textOf(id)).toMatch(/`docker compose ls`.*stop it before you deploy/);
});

test.each([
	['max-replicas', '--replicas-max-per-node 1'],
	['host-port-in-use', '-p mode=host,published=80,target=80']
])("%s stops no replica for an image that doesn't exist", (id, limit) => {
	const swarm = swarmWith(2);
	swarm.script([
		`mgr1$ docker service create -q --name web --replicas 3 ${limit} --update-order start-first --update-parallelism 3 nginx`,
		'mgr1$ docker service update -d --image nginx:nosuchtag web; sleep 30',
		...commandsIn(entryOf(id).example!.fix).map((line) => `mgr1$ ${line.replaceAll(':alpine', ':nosuchtag')}; sleep 30`)
	]);
	expect(swarm.run('mgr1', "docker service ls --format '{{.Replicas}}'").output).toMatch(/^3\/3/);
});
