// Deploys a stack for each set of images from a public stack file. All replicas must start and stay up. Each image gets the
// settings that the real one needs, such as a tag, a command, a password or the engine's socket.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { run } from '../../../real/replay/play.ts';

const SETS = JSON.parse(readFileSync('test/real/field/images-by-stack.json', 'utf8')) as Record<string, string[]>;

interface Service {
	tag?: string;
	command?: string;
	environment?: Record<string, string>;
	volumes?: string[];
}
const SOCKET: Service = { volumes: ['/var/run/docker.sock:/var/run/docker.sock'] };
const MYSQL: Service = { environment: { MYSQL_ROOT_PASSWORD: 'example' } };
const POSTGRES: Service = { environment: { POSTGRES_PASSWORD: 'example' } };

/** Extra service settings that each image needs in order to stay up. */
const NEEDS: Record<string, Service> = {
	busybox: { command: 'sh -c "while true; do date; sleep 60; done"' },
	consul: { tag: '1.15' },
	'discourse/postgres': POSTGRES,
	docker: { ...SOCKET, command: 'sh -c "while true; do docker system prune -f; sleep 3600; done"' },
	'dockersamples/atsea_db': POSTGRES,
	'dockersamples/visualizer': SOCKET,
	ghost: { environment: { database__connection__host: 'service1' } },
	'minio/minio': { command: 'server /data' },
	mysql: MYSQL,
	'portainer/agent': SOCKET,
	postgres: POSTGRES,
	'swarmpit/agent': SOCKET,
	'swarmpit/swarmpit': SOCKET,
	'wurstmeister/kafka': {
		environment: { KAFKA_ZOOKEEPER_CONNECT: 'service0:2181', KAFKA_ADVERTISED_HOST_NAME: 'kafka' }
	},
	'zabbix/zabbix-server-mysql': { environment: { DB_SERVER_HOST: 'service0' } },
	'zabbix/zabbix-web-nginx-mysql': { environment: { DB_SERVER_HOST: 'service0' } }
};

function stackFile(images: readonly string[]): string {
	const services = images.map((image, i) => {
		const name = image.replace(/:[^:/]*$/, '');
		const { tag, ...more } = NEEDS[name] ?? {};
		return [`service${i}`, { image: tag === undefined ? image : `${name}:${tag}`, ...more }];
	});
	// JSON is valid YAML.
	return JSON.stringify({ services: Object.fromEntries(services) });
}

test.for(Object.entries(SETS))('%s starts all its replicas', ([name, images]) => {
	const world = new World({
		version: RECORDING_VERSION,
		seed: 1,
		era: '28.2',
		cluster: { machines: numberedMachines(1, 2), formed: true, network: DEFAULT_NETWORK },
		lesson: '',
		inputs: [],
		end: 0
	});
	world.machine('mgr1').files.write('/root/stack.yml', stackFile(images));
	expect(run(world, 'mgr1', 'docker stack deploy -d -c stack.yml it')).toMatchObject({ code: 0 });
	const short = (): string[] =>
		run(world, 'mgr1', "docker stack services it --format '{{.Replicas}} {{.Image}}'")
			.stdout.trim()
			.split('\n')
			.filter((line) => !line.startsWith('1/1 '));
	for (let minute = 0; minute < 10 && short().length > 0; minute++) world.sim.runUntil(world.sim.now + 60_000);
	// Wait, to catch tasks that fail shortly after starting.
	world.sim.runUntil(world.sim.now + 120_000);
	const tasks = run(
		world,
		'mgr1',
		"docker stack ps it --no-trunc --format '{{.Image}} {{.CurrentState}} {{.Error}}'"
	).stdout;
	expect(short(), tasks).toEqual([]);
	if (short().length === 0) reached.push(name);
});
const reached: string[] = [];

test('every image set was deployed successfully', () => {
	const images = new Set(Object.values(SETS).flat());
	console.log(`${reached.length} of ${Object.keys(SETS).length} stacks run, with ${images.size} images`);
	expect(reached).toHaveLength(Object.keys(SETS).length);
});
