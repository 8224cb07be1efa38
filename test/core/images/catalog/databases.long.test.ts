// Compares database clients with the output of the real programs (test/support/data/databases), and tests that data persists.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { run } from '../../../real/replay/play.ts';
import { marked, recordedCommands } from './recording.ts';

const RECORDINGS = new URL('../../../support/data/databases/', import.meta.url);
/** The database server's external address when the expected output was recorded. */
const OUTSIDE = '10.9.9.9';

interface Outcome {
	stdout: string;
	stderr: string;
	code: number;
}

function machine(): (command: string, seconds?: number) => Outcome {
	const world = new World({
		version: RECORDING_VERSION,
		seed: 1,
		era: '28.2',
		cluster: { machines: numberedMachines(1, 1), formed: true, network: DEFAULT_NETWORK },
		lesson: '',
		inputs: [],
		end: 0
	});
	return (command, seconds = 0) => {
		const outcome = run(world, 'mgr1', command);
		world.sim.runUntil(world.sim.now + seconds * 1000);
		return outcome;
	};
}

/** The `docker run` options and setup commands for each file in test/support/data/databases. */
const SERVERS: Readonly<Record<string, readonly [options: string, ...before: string[]]>> = {
	postgres: ['-e POSTGRES_PASSWORD=secret -e LANG=C.UTF-8 postgres:15'],
	postgres18: ['-e POSTGRES_PASSWORD=secret -e LANG=C.UTF-8 postgres:18'],
	mysql: ['-e MYSQL_ROOT_PASSWORD=secret mysql:9.6'],
	'mysql-user': [
		'-e MYSQL_ROOT_PASSWORD=secret -e MYSQL_USER=app -e MYSQL_PASSWORD=app -e MYSQL_DATABASE=app mysql:9.6',
		"mysql -uroot -psecret -e 'create database secretdb'"
	],
	mariadb: ['-e MARIADB_ROOT_PASSWORD=secret mariadb:10.11'],
	'mariadb-user': [
		'-e MARIADB_ROOT_PASSWORD=secret -e MARIADB_USER=app -e MARIADB_PASSWORD=app -e MARIADB_DATABASE=app mariadb:10.11',
		"mariadb -uroot -psecret -e 'create database secretdb'"
	],
	'mysql-accounts': ['-e MYSQL_ROOT_PASSWORD=secret mysql:9.6'],
	'mariadb-accounts': ['-e MARIADB_ROOT_PASSWORD=secret mariadb:10.11'],
	mongo: ['mongo:8'],
	'mongo-old': ['mongo:4.2'],
	rabbitmq: ['--hostname localhost rabbitmq'],
	redis: ['redis'],
	'redis-password': ['redis --requirepass secret', 'redis-cli -a secret set a 1']
};

let compared = 0;

test.for(Object.keys(SERVERS))('%s', (name) => {
	const shell = machine();
	const [options, ...before] = SERVERS[name]!;
	expect(shell(`docker run -d --name it ${options}`, 30).code).toBe(0);
	const inside = (command: string): Outcome => shell(`docker exec it sh -c '${command.replaceAll("'", "'\\''")}'`);
	for (const command of before) expect(inside(command).code).toBe(0);
	const address = shell("docker inspect -f '{{.NetworkSettings.IPAddress}}' it").stdout.trim();
	const recording = recordedCommands(readFileSync(new URL(`${name}.txt`, RECORDINGS), 'utf8'));
	for (const { command, lines } of recording) {
		const ours = marked(inside(command.replaceAll(OUTSIDE, address))).map((line) => line.replaceAll(address, OUTSIDE));
		expect(ours.join('\n'), command).toBe(lines.join('\n'));
	}
	compared += recording.length;
});

test('all recordings were compared', () => {
	const files = readdirSync(RECORDINGS).map((file) => file.replace('.txt', ''));
	expect(files.sort()).toEqual(Object.keys(SERVERS).sort());
	console.log(`${compared} commands compared`);
});

const PASSWORD = '-e POSTGRES_PASSWORD=x';
/** Each case has an image, its data directory, a write command, a read command and the expected output. */
const VOLUMES: readonly (readonly [image: string, directory: string, write: string, read: string, expected: string])[] =
	[
		[
			`${PASSWORD} postgres:16`,
			'/var/lib/postgresql/data',
			'psql -U postgres -c "create table t (a int); insert into t values (7)"',
			'psql -U postgres -tAc "select a from t"',
			'7\n'
		],
		[
			`${PASSWORD} postgres`,
			'/var/lib/postgresql',
			'psql -U postgres -c "create table t (a int); insert into t values (7)"',
			'psql -U postgres -tAc "select a from t"',
			'7\n'
		],
		[
			'-e MYSQL_ROOT_PASSWORD=x -e MYSQL_DATABASE=app mysql:8',
			'/var/lib/mysql',
			'mysql -uroot -px app -e "create table t (a int); insert into t values (7)"',
			'mysql -uroot -px app -sNe "select a from t"',
			'7\n'
		],
		[
			'mongo',
			'/data/db',
			"mongosh --quiet --eval 'db.t.insertOne({ a: 7 })'",
			"mongosh --quiet --eval 'db.t.findOne().a'",
			'7\n'
		],
		['redis', '/data', 'redis-cli set a 7', 'redis-cli get a', '7\n'],
		['redis:alpine redis-server --appendonly yes', '/data', 'redis-cli set a 7', 'redis-cli get a', '7\n']
	];

test.for(VOLUMES)('data of %s lives as long as its volume', ([image, directory, write, read, expected]) => {
	const shell = machine();
	const start = (volume: string): void => {
		expect(shell(`docker run -d --name db -v ${volume}:${directory} ${image}`, 40).code).toBe(0);
	};
	start('kept');
	expect(shell(`docker exec db ${write}`).code).toBe(0);
	expect(shell(`docker exec db ${read}`).stdout).toBe(expected);
	shell('docker stop db; docker rm db');
	start('kept');
	expect(shell(`docker exec db ${read}`).stdout).toBe(expected);
	shell('docker rm -f db');
	start('other');
	expect(shell(`docker exec db ${read}`).stdout).not.toBe(expected);
});

test('a killed Redis loses unsaved data, unless appendonly is on', () => {
	const shell = machine();
	for (const [options, expected] of [
		['', '\n'],
		['--appendonly yes', '7\n']
	] as const) {
		shell(`docker run -d --name db redis ${options}`, 2);
		shell('docker exec db redis-cli set a 7');
		shell('docker kill db && docker start db', 2);
		expect(shell('docker exec db redis-cli get a').stdout).toBe(expected);
		shell('docker exec db redis-cli set b 8; docker exec db redis-cli save; docker kill db; docker start db', 2);
		expect(shell('docker exec db redis-cli get b').stdout).toBe('8\n');
		shell('docker rm -f db');
	}
});

test('unsupported commands fail with a one-line message from Swarmlab', () => {
	const shell = machine();
	shell(`docker run -d --name pg ${PASSWORD} postgres:16`);
	shell('docker run -d --name my -e MYSQL_ROOT_PASSWORD=x mysql:8');
	shell('docker run -d --name re redis', 40);
	const beyond = [
		'pg psql -U postgres -c "create index i on t (a)"',
		'pg psql -U postgres -c "select a, count(*) from t group by a having count(*) > 1"',
		'pg psql -U postgres -c "\\timing"',
		'pg sh -c "echo \'vacuum;\' | psql -U postgres"',
		'pg pg_dump -U postgres postgres',
		'my sh -c "MYSQL_PWD=x mysql -e \'create view v as select 1\'"',
		'my mysqldump --all-databases',
		're redis-cli zadd scores 1 ann',
		're redis-cli --bigkeys'
	];
	for (const command of beyond) {
		const { stdout, stderr, code } = shell(`docker exec ${command}`);
		expect(code, command).not.toBe(0);
		expect(stdout, command).toBe('');
		expect(stderr, command).toMatch(/^(\S+: )?swarmlab does not simulate .*\n$/);
	}
	console.log(`${beyond.length} commands refused`);
});

test('PostgreSQL 18 refuses a volume at the old path, and a password only applies to a new volume', () => {
	const shell = machine();
	shell(`docker run -d --name db ${PASSWORD} -v old:/var/lib/postgresql/data postgres`, 10);
	expect(shell("docker inspect -f '{{.State.ExitCode}}' db").stdout).toBe('1\n');
	shell(`docker run -d --name first ${PASSWORD} -v new:/var/lib/postgresql postgres`, 10);
	shell('docker rm -f first');
	shell('docker run -d --name second -e POSTGRES_PASSWORD=other -v new:/var/lib/postgresql postgres', 10);
	const address = shell("docker inspect -f '{{.NetworkSettings.IPAddress}}' second").stdout.trim();
	const connect = (password: string): number =>
		shell(`docker exec -e PGPASSWORD=${password} second psql -U postgres -h ${address} -c "select 1"`).code;
	expect([connect('other'), connect('x')]).toEqual([2, 0]);
});

test('another container can reach the database, and init scripts populate a new database', () => {
	const shell = machine();
	shell('docker network create back; mkdir sql');
	shell('echo "create table t (a int); insert into t values (1), (2);" > sql/init.sql');
	shell(`docker run -d --name db --network back ${PASSWORD} -v ./sql:/docker-entrypoint-initdb.d postgres:16`, 10);
	const query = `docker run --rm --network back -e PGPASSWORD=x postgres:16 psql -h db -U postgres -tAc`;
	expect(shell(`${query} "select sum(a) from t"`).stdout).toBe('3\n');
	expect(shell('docker logs db').stdout).toContain('running /docker-entrypoint-initdb.d/init.sql');
});
