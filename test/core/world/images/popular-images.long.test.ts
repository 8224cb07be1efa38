// Starts popular images that aren't in facts.json, following their documentation. They must run, and typical next steps
// must either work or say that they aren't simulated.
import { expect, test } from 'vitest';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { run } from '../../../real/replay/play.ts';

const PG = '-e POSTGRES_PASSWORD=x';
/** Arguments for `docker run -d`. Databases also have a command to run in the container, and its expected output. */
const SERVERS: readonly (readonly [options: string, inside?: string, printed?: string])[] = [
	[`${PG} postgis/postgis:16-3.4`, 'psql -U postgres -tAc "select 1"', '1\n'],
	[`${PG} pgvector/pgvector:pg16`, 'pg_isready', '/var/run/postgresql:5432 - accepting connections\n'],
	[`${PG} timescale/timescaledb:latest-pg16`, 'psql -U postgres -tAc "select 1"', '1\n'],
	['-e POSTGRESQL_PASSWORD=x bitnami/postgresql', 'psql -U postgres -tAc "select 1"', '1\n'],
	['-e MYSQL_ROOT_PASSWORD=x percona', 'mysqladmin -px ping', 'mysqld is alive\n'],
	['-e MYSQL_ROOT_PASSWORD=x percona/percona-server:8.0', 'mysql -px -sNe "select 1"', '1\n'],
	['-e MARIADB_ROOT_PASSWORD=x bitnami/mariadb', 'mariadb -px -sNe "select 1"', '1\n'],
	['mongodb/mongodb-community-server', 'mongosh --quiet --eval "db.runCommand({ ping: 1 }).ok"', '1\n'],
	['valkey/valkey', 'valkey-cli ping', 'PONG\n'],
	['redis/redis-stack-server', 'redis-cli ping', 'PONG\n'],
	['-e ALLOW_EMPTY_PASSWORD=yes bitnami/redis', 'redis-cli set a 1', 'OK\n'],
	['-p 5050:80 -e PGADMIN_DEFAULT_EMAIL=a@example.org -e PGADMIN_DEFAULT_PASSWORD=x dpage/pgadmin4'],
	['-p 8081:8080 -e KC_BOOTSTRAP_ADMIN_USERNAME=admin quay.io/keycloak/keycloak start-dev'],
	['-p 5678:5678 n8nio/n8n'],
	['-p 3000:3000 gitea/gitea'],
	['-p 3001:3001 louislam/uptime-kuma:1'],
	['-p 8025:8025 axllent/mailpit'],
	['-p 3100:3100 grafana/loki -config.file=/etc/loki/local-config.yaml'],
	['-p 16686:16686 jaegertracing/all-in-one'],
	['-p 3002:3000 metabase/metabase'],
	['-p 8082:80 vaultwarden/server'],
	['-p 9411:9411 openzipkin/zipkin'],
	['-p 8083:8080 swaggerapi/swagger-ui'],
	['-p 9115:9115 prom/blackbox-exporter'],
	['-p 19999:19999 netdata/netdata'],
	['-p 8096:8096 jellyfin/jellyfin'],
	['-p 8123:8123 ghcr.io/home-assistant/home-assistant:stable'],
	['-p 4317:4317 otel/opentelemetry-collector'],
	['-p 8200:8200 hashicorp/vault'],
	['-p 7700:7700 getmeili/meilisearch:v1.7'],
	['-p 6333:6333 qdrant/qdrant'],
	['-p 26257:26257 cockroachdb/cockroach start-single-node --insecure'],
	['-p 11434:11434 ollama/ollama']
];

/** Arguments for `docker run --rm`, with the expected exit code and output. */
const TOOLS: readonly (readonly [command: string, code: number, printed: RegExp])[] = [
	['curlimages/curl -s http://localhost:3000', 7, /^$/],
	['alpine/git --version', 1, /^swarmlab does not simulate git --version\n$/],
	['hashicorp/terraform version', 1, /^swarmlab does not simulate terraform version\n$/],
	['amazon/aws-cli --version', 1, /^swarmlab does not simulate aws-cli --version\n$/],
	['gcc gcc --version', 1, /^swarmlab does not simulate gcc --version\n$/],
	["node:20 node -e 'console.log(1)'", 1, /^swarmlab does not simulate node -e\n$/],
	["python:3.12 python -c 'print(1)'", 1, /^swarmlab does not simulate python -c\n$/],
	['python:3.12 pip list', 1, /^swarmlab does not simulate pip\n$/]
];

test('popular images run as their documentation says', () => {
	const world = new World({
		version: RECORDING_VERSION,
		seed: 1,
		era: '28.2',
		cluster: { machines: numberedMachines(1, 0), formed: true, network: DEFAULT_NETWORK },
		lesson: '',
		inputs: [],
		end: 0
	});
	const shell = (command: string): ReturnType<typeof run> => run(world, 'mgr1', command);
	for (const [i, [options]] of SERVERS.entries())
		expect(shell(`docker run -d --name it${i} ${options}`).code, options).toBe(0);
	world.sim.runUntil(world.sim.now + 60_000);
	expect(shell("docker ps -a --format '{{.Image}} {{.State}}' | grep -v running").stdout).toBe('');
	for (const [i, [options, inside, printed]] of SERVERS.entries())
		if (inside !== undefined) expect(shell(`docker exec it${i} ${inside}`).stdout, options).toBe(printed);
	for (const [command, code, printed] of TOOLS) {
		shell(`docker pull ${command.split(' ')[0]}`);
		const outcome = shell(`docker run --rm ${command}`);
		expect(outcome.stdout + outcome.stderr, command).toMatch(printed);
		expect(outcome.code, command).toBe(code);
	}
	console.log(`${SERVERS.length + TOOLS.length} images`);
});
