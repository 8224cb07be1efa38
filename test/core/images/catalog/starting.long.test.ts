// Tests why databases fail to start, and Swarmlab's notes about unsupported settings.
import { expect, test } from 'vitest';
import { smallSwarm, type SmallSwarm } from '../small-swarm.ts';

const PG = '-e POSTGRES_PASSWORD=x';
const MY = '-e MYSQL_ROOT_PASSWORD=x';
const PG_DATA = `${PG} -v data:/var/lib/postgresql/data`;
const MY_DATA = `${MY} -v data:/var/lib/mysql`;
const RUNS = /^running 0\n/;

/** Starts a container, waits 17 seconds, and returns its state, exit code and log. */
function outcomeOf({ run, text }: SmallSwarm, options: string, name = 'db'): string {
	run(`docker stop ${name}; docker rm ${name}`);
	expect(run(`docker run -d --name ${name} ${options}`, 17).code, options).toBe(0);
	return text(`docker inspect -f '{{.State.Status}} {{.State.ExitCode}}' ${name}; docker logs ${name} 2>&1`);
}

/** Each case has `docker run` options, and images to run in sequence on the same volume. */
const UPGRADES: readonly (readonly [options: string, ...steps: (readonly [image: string, outcome: RegExp])[]])[] = [
	[
		PG_DATA,
		['postgres:16.1', RUNS],
		['postgres:16-alpine', RUNS],
		[
			'postgres:15',
			/^exited 1\n[^]*incompatible with server\n.*by PostgreSQL version 16, which is not compatible with this version 15\./
		],
		['postgres:17', /^exited 1\n[^]*by PostgreSQL version 16, .* this version 17\./],
		['postgres:18', /^exited 1\nError: in 18\+[^]*data in:\n +\/var\/lib\/postgresql\/data\n/],
		['postgres:16', RUNS]
	],
	[`${PG} -v data:/var/lib/postgresql`, ['postgres:18', RUNS], ['postgres:trixie', /^running 0\n[^]*Skipping init/]],
	[
		MY_DATA,
		['mysql:5.7', RUNS],
		['mysql:8.4', /^exited 1\n[^]*Cannot upgrade from 50744 to 80411/],
		['mysql:8.0', /^running 0\n[^]*upgrade from '50744' to '80046'/],
		['mysql:5.7', /^exited 2\n[^]*Table flags are 0/],
		['mysql:9.6', /^exited 1\n[^]*Cannot upgrade from 80046 to 90600/],
		['mysql:8.4', RUNS],
		['mysql:8.4.2', RUNS],
		['mysql:8.0', /^exited 1\n[^]*Cannot downgrade from 80402 to 80046/],
		['mysql:8.0.33', /^exited 1\n[^]*Cannot boot server version 80033/],
		['mariadb:11', /^exited 1\nswarmlab: MariaDB 11.* the data of MySQL 8\.4/]
	],
	[MY_DATA, ['mariadb:10.6', RUNS], ['mariadb:11', RUNS], ['mariadb:10.6', /^exited 1\n.*created with MariaDB 11\./]],
	[
		'-v data:/data/db',
		['mongo:6', RUNS],
		['mongo:7', RUNS],
		['mongo:8.0', /^exited 62\n.*Wrong mongod version.*value '6\.0'; expected '7\.0' or '7\.3' or '8\.0'/],
		['mongo:5', /^exited 62\n/]
	],
	['-v data:/data', ['redis:6', RUNS], ['redis:7.4', RUNS], ['redis:7.2', /^exited 1\n[^]*RDB format version 12\n/]]
];

test.for(UPGRADES)('other versions on the same volume: %s', ([options, ...steps]) => {
	const swarm = smallSwarm();
	for (const [image, outcome] of steps) expect(outcomeOf(swarm, `${options} ${image}`), image).toMatch(outcome);
});

test('MongoDB only upgrades once its data is marked as compatible with the current version', () => {
	const swarm = smallSwarm();
	for (const tag of ['6', '7']) outcomeOf(swarm, `-v data:/data/db mongo:${tag}`);
	const set = (more: string): string =>
		swarm.text(
			`docker exec db mongosh --quiet --eval 'db.adminCommand({ setFeatureCompatibilityVersion: "7.0"${more} })'`
		);
	expect(set('')).toContain("'confirm: true'");
	expect(set(', confirm: true')).toBe('{ ok: 1 }\n');
	expect(outcomeOf(swarm, '-v data:/data/db mongo:8.0')).toMatch(RUNS);
});

const STARTS: readonly (readonly [options: string, outcome: RegExp])[] = [
	['postgres:16', /^exited 1\nError: Database is uninitialized and superuser password is not specified\./],
	[`${PG} -e POSTGRES_PASSWORD_FILE=/a postgres:16`, /^exited 1\nerror: both POSTGRES_PASSWORD and/],
	[`${PG} -e POSTGRES_DB_FILE=/a postgres:16`, /^exited 1\n.*line 21: \/a: No such file or directory\n$/],
	[`${PG} -v ./full:/var/lib/postgresql/data postgres:16`, /^exited 1\ninitdb: error: .* exists but is not empty/],
	[
		`${PG} -u 1500 -v ./empty:/var/lib/postgresql/data postgres:16`,
		/^exited 1\ninitdb: .*: Operation not permitted\n$/
	],
	[`${PG} -v ./empty:/var/lib/postgresql/data:ro postgres:16`, /^exited 1\nchown: .*: Read-only file system\n$/],
	[`${PG} -m 8m postgres:16`, /^exited 137\n/],
	['mysql:8.4', /^exited 1\n.*\[Entrypoint\]: Database is uninitialized and password option is not specified/],
	[`${MY} -e MYSQL_USER=root mysql:8.4`, /^exited 1\n.*cannot be used for the root user/],
	[`${MY} mysql:8.4 --default-authentication-plugin=mysql_native_password`, /^exited 1\n.*unknown variable/],
	[`${MY} -u 1500 -v ./empty:/var/lib/mysql mysql:8.4`, /^exited 1\n.*exists and is not writable/],
	[`${MY} -u 1500 mysql:8.4`, RUNS],
	[`${MY} -m 256m mysql:8.4`, /^exited 137\n/],
	[`${MY} -m 256m mysql:8.4 --performance-schema=off`, RUNS],
	['-e MONGO_INITDB_ROOT_USERNAME=a mongo:7', /^exited 1\n\nerror: missing 'MONGO_INITDB_ROOT_USERNAME'/],
	['-e MONGO_INITDB_ROOT_PASSWORD_FILE=/a -v ./closed:/a mongo:7', /^exited 1\n.*\/a: Permission denied/],
	['redis --dir /nowhere', /^exited 1\n\n\*\*\* FATAL CONFIG FILE ERROR/],
	['-v ./empty:/data:ro redis --appendonly yes', /^exited 1\n[^]*append-only dir appendonlydir: Read-only file system/],
	['postgres:16 --version', /^exited 0\npostgres \(PostgreSQL\) 16\.\d+\n$/],
	['mysql:8.4 --version', /^exited 0\n\S+mysqld {2}Ver 8\.4\./],
	['mysql:8.4 --verbose --help', /^exited 1\nswarmlab does not simulate mysqld --help\n$/],
	['redis:7.4 redis-server --version', /^exited 0\nRedis server v=7\.4\./],
	['prom/prometheus --version', /^exited 0\nprometheus \S+\n$/],
	['caddy caddy validate', /^exited 1\nswarmlab does not simulate caddy validate\n$/],
	['portainer/agent', /^exited 1\nswarmlab: portainer\/agent can't start\. \/var\/run\/docker.sock doesn't exist/]
];

test('settings, owners, limits and flags decide whether a server starts', () => {
	const swarm = smallSwarm();
	swarm.run('mkdir empty full; echo a > full/a; echo a > closed; chmod 400 closed');
	for (const [options, outcome] of STARTS) {
		expect(outcomeOf(swarm, options), options).toMatch(outcome);
	}
	console.log(`${STARTS.length} starts`);
});

test('two servers cannot share their data, in one container or in two', () => {
	const swarm = smallSwarm();
	outcomeOf(swarm, `${MY_DATA} mysql:8.4 --port 3307`, 'first');
	expect(swarm.text('docker exec first mysql -px -Nse "select 7"')).toMatch(/^7\n/);
	expect(swarm.run('docker exec first mysqld')).toMatchObject({ code: 1, stderr: expect.stringContaining('as root') });
	expect(outcomeOf(swarm, `${MY_DATA} mysql:8.4`)).toMatch(/^running 0\n(.*Unable to lock .\/ibdata1 error: 11\n)+$/);
	swarm.run('docker kill first', 5);
	expect(swarm.text('docker logs db')).toContain('ready for connections');
});

test('a PostgreSQL password can be changed, and the server drops connections once its files are deleted', () => {
	const swarm = smallSwarm();
	outcomeOf(swarm, `${PG} postgres:16`);
	expect(swarm.text(`docker exec db psql -U postgres -c "alter user postgres with password 'new'"`)).toBe(
		'ALTER ROLE\n'
	);
	const connect = (password: string): number =>
		swarm.run(`docker run --rm -e PGPASSWORD=${password} postgres:16 psql -U postgres -h 172.17.0.2 -c 'select 1'`)
			.code;
	expect([connect('x'), connect('new')]).toEqual([2, 0]);
	swarm.run("docker exec db sh -c 'rm /var/lib/postgresql/data/*'");
	expect(connect('new')).toBe(2);
});

const NOTES: readonly (readonly [options: string, note: RegExp | undefined])[] = [
	[`${PG} postgres:16 -c listen_addresses='*' -p 5433`, undefined],
	[`${MY} mariadb:11 --character-set-server=utf8mb4`, undefined],
	['redis --appendonly yes --bind 0.0.0.0 --requirepass x', undefined],
	['memcached', undefined],
	[`${PG} postgres:16 -c max_connections=5 --ssl=on`, /PostgreSQL's options max_connections and ssl, so they/],
	[`${MY} -v ./my.cnf:/etc/mysql/conf.d/my.cnf mariadb:11`, /MariaDB's option read-only, so it/],
	[`${MY} -e MARIADB_MASTER_HOST=db mariadb:11`, /variable MARIADB_MASTER_HOST/],
	['-v ./my.cnf:/docker-entrypoint-initdb.d/a.js mongo:7 --replSet rs0', /--replSet[^]*initdb.d\/a\.js/],
	['redis --replicaof other 6379 --maxmemory 1mb', /Redis' settings maxmemory and replicaof/],
	['-v ./my.cnf:/app.js node:22-alpine node /app.js', /can't run `node \/app\.js`/],
	['-e REDIS_PASSWORD=x bitnami/redis', /variable REDIS_PASSWORD/],
	[
		'-e MYSQL_HOST=db nextcloud',
		/nextcloud starts and stops\. It doesn't use its database[^]*nextcloud uses MYSQL_HOST/
	],
	[
		'-v ./my.cnf:/etc/prometheus/prometheus.yml prom/prometheus',
		/placeholder[^]*uses \/etc\/prometheus\/prometheus\.yml/
	]
];

test('only unsupported settings that would affect a server get a note', () => {
	const swarm = smallSwarm();
	swarm.run("printf '[client]\\r\\nuser=a\\r\\n[mysqld]\\r\\nread_only = 1\\r\\n' > my.cnf");
	for (const [options, note] of NOTES) {
		const before = swarm.notes().length;
		expect(outcomeOf(swarm, options), options).toMatch(RUNS);
		expect(swarm.notes().slice(before), options).toMatch(note ?? /^$/);
	}
	console.log(`${NOTES.length} servers`);
});

test('an OOM-killed database leaves no lock on its volume', () => {
	const swarm = smallSwarm();
	expect(outcomeOf(swarm, `${MY_DATA} mariadb:11.4`)).toMatch(/ready for connections/);
	expect(outcomeOf(swarm, `${MY_DATA} -m 32m mariadb:11.4`)).toMatch(/^exited 137\n/);
	expect(outcomeOf(swarm, `${MY_DATA} mariadb:11.4`)).toMatch(/^running 0\n[^]*ready for connections/);
});

test('Docker in Docker gets past its entrypoint, and has to be privileged', () => {
	expect(outcomeOf(smallSwarm(), 'docker')).toMatch(/^exited 1\n.*has to be privileged/);
});
