import { afterAll, beforeAll, expect, test } from 'vitest';
import { runToEnd } from '../../src/cli/run-to-end.ts';
import { readRecording } from '../../src/core/world/recording.ts';
import { World } from '../../src/common/eager-world.ts';
import { Engines } from './real/engines.ts';
import { swarmlab } from './swarmlab.ts';

const engines = new Engines('1m0w', 1);

/** Services that would fail to start if the import hid all of their settings. */
const SERVICES = {
	shop_db: `--label com.docker.stack.namespace=shop --secret key -e POSTGRES_PASSWORD_FILE=/run/secrets/key -e POSTGRES_USER=hunter2
		-e PGDATA=/var/lib/postgresql/data/hunter2 --mount source=pg,target=/var/lib/postgresql/data
		--health-cmd 'pg_isready -U hunter2' --health-interval 2s postgres:16`,
	mysql: `-e MYSQL_ROOT_PASSWORD=mysql --health-cmd 'mysqladmin ping -h localhost -pmysql' --health-interval 2s
		--health-start-period 60s mysql:8`,
	mongo: '-e MONGO_INITDB_ROOT_USERNAME=hunter2 -e MONGO_INITDB_ROOT_PASSWORD=hunter2 mongo',
	admin: `-e ME_CONFIG_MONGODB_URL=mongodb://me:hunter2@x@mongo:27017/hunter2 mongo-express`,
	cache: `--health-cmd 'redis-cli -a hunter2 ping' --health-interval 2s redis redis-server --requirepass hunter2 --port 6379`,
	web: `--config source=page,target=/usr/share/nginx/html/index.html -e COLOR=blue -e PATH=/opt/hunter2:/usr/sbin:/usr/bin:/bin
		--log-driver gelf --log-opt gelf-address=udp://hunter2.example:12201 nginx`,
	proxy: '-p 8000:8000 --config source=routes,target=/usr/local/etc/haproxy/haproxy.cfg haproxy',
	wrapped: `--entrypoint sh redis -c 'KEY=hunter2; exec redis-server --requirepass "$KEY"'`,
	loop: `--restart-condition on-failure -e PAUSE=5 alpine sh -c 'while true; do echo hunter2; sleep $PAUSE; done'`,
	idle: 'alpine sleep 3600'
};
const ROUTES = `defaults\\n mode http\\nfrontend hunter2\\n bind *:8000\\n stats auth me:hunter2\\n default_backend all\\nbackend all\\n server one web:80 check\\n`;

beforeAll(async () => {
	const lines = [
		'docker network create -d overlay back',
		'echo hunter2 | docker secret create key -',
		`echo 'hunter2 {{ env "COLOR" }}' | docker config create --template-driver golang page -`,
		`printf '${ROUTES}' | docker config create routes -`,
		...Object.entries(SERVICES).map(
			([name, rest]) => `docker service create -d --network back --name ${name} ${rest.replace(/\n\s*/g, ' ')}`
		)
	];
	for (const line of lines) expect(runToEnd(engines.world, 'mgr1', line), line).toMatchObject({ code: 0 });
	await engines.open();
});
afterAll(() => engines.close());

const imported = (...flags: string[]): ReturnType<typeof swarmlab> =>
	swarmlab('import', '--host', engines.host('mgr1'), ...flags);

test('services start, stay up and find each other without their hidden values', async () => {
	const { stdout, stderr } = await imported();
	expect(stdout + stderr).not.toMatch(/hunter2|PASSWORD=mysql|-pmysql/);
	const recording = readRecording(stdout);
	const world = new World(recording);
	world.sim.runUntil(recording.end + 60_000);
	const run = (line: string): string => runToEnd(world, 'mgr1', line)!.stdout;
	expect(run("docker service ls --format '{{.Name}} {{.Replicas}}'").trim().split('\n'), stderr).toEqual(
		Object.keys(SERVICES)
			.sort()
			.map((name) => `${name} 1/1`)
	);
	expect(run('curl -s localhost:8000')).toBe('# hidden\n');
	expect(run("docker stack ls --format '{{.Name}}'")).toBe('shop\n');
	expect(stderr.match(/^- \w+ (?:runs|has) .*?(?= in the sandbox)/gm)).toEqual([
		"- wrapped runs its image's command",
		'- loop runs "sleep infinity"'
	]);
});

test('--keep keeps one variable, option, config or service, and --keep-all keeps them all', async () => {
	const some = await imported(...['COLOR', 'requirepass', 'page', 'loop'].flatMap((name) => ['--keep', name]));
	for (const text of ['COLOR=blue', '--requirepass hunter2', 'hunter2 {{ env', 'echo hunter2', 'POSTGRES_USER=hidden'])
		expect(some.stdout).toContain(text);
	for (const text of ['variable COLOR', 'options in its command', 'config page: contents', 'variable PAUSE'])
		expect(some.stderr).toContain(`${text} (as you asked)`);
	expect(some.stderr).not.toMatch(/hunter2|blue/);
	const all = await imported('--keep-all');
	expect(all.stdout).not.toContain('hidden');
	expect(all.stderr).toContain('Kept all values, including passwords');
});
