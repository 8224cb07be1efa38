// Tests that common health check tools report correctly whether a server is up, both before and after it starts
// listening. They run in the server's container and in another one.
import { expect, test } from 'vitest';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { run } from '../../../real/replay/play.ts';

/** Each case has an image with its options, and checks that must fail while it's starting. */
const CHECKS: readonly (readonly [image: string, ...checks: string[]])[] = [
	[
		'-e POSTGRES_PASSWORD=x postgres:16',
		'pg_isready -U postgres',
		'sh -c "pg_isready || exit 1"',
		"psql -U postgres -c 'SELECT 1'"
	],
	['-e MYSQL_ROOT_PASSWORD=x mysql:8', 'mysqladmin ping -h localhost -u root -px', "mysql -uroot -px -e 'SELECT 1'"],
	['-e MARIADB_ROOT_PASSWORD=x mariadb', 'healthcheck.sh --connect --innodb_initialized', 'mariadb-admin ping'],
	['mongo', 'mongosh --quiet --eval "db.adminCommand(\'ping\')"'],
	['rabbitmq:management', 'rabbitmq-diagnostics -q ping'],
	['elasticsearch:8.15.0', 'curl -fs localhost:9200/_cluster/health'],
	['grafana/grafana', 'wget --spider -q http://localhost:3000/api/health', 'curl -f http://localhost:3000'],
	['zookeeper', 'nc -z localhost 2181', "sh -c 'echo ruok | nc localhost 2181'"],
	['adminer', 'nc -z localhost 8080', 'wget -q --spider localhost:8080']
];

test.for(CHECKS)('%s', ([image, ...checks]) => {
	const world = new World({
		version: RECORDING_VERSION,
		seed: 1,
		era: '28.2',
		cluster: { machines: numberedMachines(1, 1), formed: true, network: DEFAULT_NETWORK },
		lesson: '',
		inputs: [],
		end: 0
	});
	expect(run(world, 'mgr1', `docker run -d --name it ${image}`)).toMatchObject({ code: 0 });
	const codes = (): number[] => checks.map((check) => run(world, 'mgr1', `docker exec it ${check}`).code);
	expect(run(world, 'mgr1', `docker exec it ${checks[0]}`).code, 'while it starts').not.toBe(0);
	world.sim.runUntil(world.sim.now + 60_000);
	expect(codes()).toEqual(checks.map(() => 0));
	done += checks.length;
});
let done = 0;

test('more than 15 health checks were run', () => {
	console.log(`${done} checks of ${CHECKS.length} images`);
	expect(done).toBeGreaterThan(15);
});
