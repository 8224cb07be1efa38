import { expect, test } from 'vitest';
import { messageOf } from '../../../src/core/drill/output/describe.ts';
import { drill } from '../../../src/core/drill/drill.ts';
import { emptySwarm, DEFAULT_DRILL_CLUSTER, type DrillInput } from '../../../src/core/drill/input.ts';
import {
	CAUSES,
	findingsOf,
	type Cause,
	type DrillFinding,
	type AssumptionKind,
	type Level
} from '../../../src/core/drill/report.ts';
import { numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { drill as words } from '../../../src/languages/en/drill.ts';
import { drilled, orderOf, stackText } from './drilled.ts';

const stack = (...services: string[]): string =>
	`services:\n${services.map((keys, i) => `  ${'abc'[i]!}: {${keys}}\n`).join('')}volumes: {one: {}, two: {}, nfs: {driver: nfs}}\n`;

const WEB = 'image: nginx:1.28, ports: ["80:80"]';
const OWN = 'image: acme/shop, ports: ["80:80"]';
const POSTGRES = 'image: postgres:16, environment: {POSTGRES_PASSWORD: x}';
const DB = `${POSTGRES}, volumes: ["one:/var/lib/postgresql/data"]`;
const MYSQL = 'image: mysql:8.4, environment: {MYSQL_ROOT_PASSWORD: x}, volumes: ["one:/var/lib/mysql"]';
const PINNED = 'placement: {constraints: [node.hostname == wrk1]}';
const CHECK = 'healthcheck: {test: "curl -f localhost", interval: 2s}';
const NO_CHECK = 'healthcheck: {test: "true", interval: 1s}';
const FIRST = 'update_config: {order: start-first}';
const TRAEFIK =
	'image: traefik:v3.3, command: [--providers.swarm], ports: ["80:80"], volumes: ["/var/run/docker.sock:/var/run/docker.sock"]';
const routed = (name: string): string =>
	`labels: ["traefik.http.routers.${name}.rule=Host(\`${name}.test\`)", traefik.http.services.${name}.loadbalancer.server.port=80]`;
const SITE = `image: nginx, deploy: {${routed('b')}}`;
const withLabel = (label: string): string => SITE.replace('labels: [', `labels: [${label}, `);
const TRAEFIK_2 = TRAEFIK.replace('v3.3', 'v2.11');
const NETWORKS = 'networks: {back: {}}\n';
const WITH_FILE = `${stack(`${TRAEFIK}, configs: [{source: c, target: /etc/traefik/traefik.yml}]`, SITE)}configs: {c: {file: c.yml}}`;
const reading = (text: string): Partial<DrillInput> => ({ read: (path) => (path === 'c.yml' ? text : undefined) });
const GREEDY = stack(`${WEB}, deploy: {resources: {reservations: {memory: 64G}}}`);
const HOST_PORTS = stack('image: nginx, ports: [{target: 80, published: 80, mode: host}], deploy: {replicas: 6}');
const OWN_SWARM = { isOwnSwarm: true };
const ONE_MANAGER = { swarm: emptySwarm('29', { ...DEFAULT_DRILL_CLUSTER, machines: numberedMachines(1, 2) }) };

/** Runs the drill only until it reports a finding with this cause. */
function findingIn(text: string, cause: Cause, more: Partial<DrillInput> = {}): DrillFinding {
	const steps = drill(orderOf(text, more));
	for (;;) {
		const { done, value } = steps.next();
		const findings = findingsOf(done ? value : value.report);
		const found = findings.find((one) => one.cause === cause);
		if (found) return found;
		if (done) expect.fail(`It only found: ${findings.map((one) => `${one.cause} ${one.service}`).join(', ')}`);
	}
}

const CASES: Record<Cause, [Level, advice: string, text: string, more?: Partial<DrillInput>]> = {
	invalid: ['error', 'under `services`', 'services: {}'],
	unknownHint: ['warning', '`job`', stack(`${WEB}, x-swarmlab: {jbo: true}`)],
	hintValue: ['warning', '`40s`', stack(`${WEB}, x-swarmlab: {starts: soon}`)],
	hintPlace: ['error', 'x-swarmlab', stack(`${WEB}, deploy: {x-swarmlab: {job: true}}`)],
	hintVersion: ['error', '"3.7"', `version: "3.3"\n${stack(`${WEB}, x-swarmlab: {job: true}`)}`],
	lookalike: ['error', 'no-break space (U+00A0)', `version:\u00a0"3.8"\n${stack(WEB)}`],
	readAsNumber: ['warning', 'gets `0`', stack(`${WEB}, environment: {PIN: 0000}`)],
	readAsDate: ['warning', '+0000 UTC', stack(`${WEB}, labels: {since: 2024-01-15}`)],
	readAsNull: ['warning', 'in quotes', stack(`${WEB}, environment: {MAILER: null}`)],
	readAsSyntax: ['warning', 'as a tag', stack(`${WEB}, environment: {WORD: !secret }`)],
	readAsEscape: ['warning', 'single quotes', stack(`${WEB}, environment: {DIR: "C:\\temp"}`)],
	readAsOctal: ['warning', 'gets 64', stack('image: nginx, ports: [0100]')],
	decimalMode: ['warning', 'gets 670', `${stack(`${WEB}, configs: [{source: c, mode: 440}]`)}configs: {c: {file: c}}`],
	unreadEnvFile: ['warning', 'Export', stack(`${WEB}, hostname: $NAME`), { read: () => 'NAME=shop' }],
	readAsDefault: ['warning', 'without a hyphen', stack(`${WEB}, environment: {WORD: "\${WORD:?a built-in one}"}`)],
	refusedSysctl: ['warning', 'separate kernel namespace', stack(`${WEB}, sysctls: {vm.max_map_count: 262144}`)],
	refused: ['error', 'already in use', stack(WEB, WEB)],
	noNode: ['error', 'Loosen', stack(`${WEB}, deploy: {placement: {constraints: [node.role == master]}}`)],
	noRoom: ['error', 'Reserve less', GREEDY, OWN_SWARM],
	portTaken: ['error', 'fewer replicas', HOST_PORTS, OWN_SWARM],
	noImage: ['error', 'Check the name', stack('image: ngnix')],
	localImage: ['warning', 'Push it', stack('image: shop-backend')],
	noCapability: ['error', 'cap_add: [SETGID, SETUID]', stack(`${WEB}, cap_drop: [ALL], cap_add: [CHOWN]`)],
	rejected: ['error', 'not found', stack(`${WEB}, entrypoint: ngnix`)],
	unhealthy: ['error', 'the port is right', stack(`${WEB}, ${CHECK.replace('localhost', 'localhost:81')}`)],
	outOfMemory: ['error', 'Raise', stack(`${MYSQL}, deploy: {resources: {limits: {memory: 16M}}}`)],
	exits: ['error', 'its settings', stack('image: postgres:16')],
	ends: ['error', 'replicated-job', stack('image: alpine')],
	checkNeverRuns: ['error', 'Put `CMD`', stack(`${WEB}, healthcheck: {test: [curl, -f, localhost]}`)],
	stillStarting: ['warning', 'the times', stack(`${WEB}, ${CHECK.replace('2s', '1h')}`)],
	wrongPort: ['error', 'Publish the port', stack('image: nginx, ports: ["80:81"]')],
	providerOfV2: ['error', 'use `providers.swarm`', stack(TRAEFIK.replace('.swarm', '.docker.swarmMode'))],
	providerOfV3: ['error', '`swarmMode`', stack(TRAEFIK_2)],
	noSwarmProvider: ['warning', '`providers.swarm`', stack(TRAEFIK.replace('.swarm', '.docker'), SITE)],
	noSwarmMode: ['warning', 'swarmMode', stack(TRAEFIK_2.replace('.swarm', '.docker'), SITE)],
	settingsIgnored: ['warning', 'in one of them', WITH_FILE, reading('providers:\n  # swarm: {}\n  docker: {}\n')],
	noSocket: ['warning', 'docker.sock', stack(TRAEFIK.replace(/, volumes.*/, ''), SITE)],
	proxyTooOld: ['warning', '3.6.1', stack(TRAEFIK, SITE), ONE_MANAGER],
	notEnabled: ['warning', 'traefik.enable', WITH_FILE, reading('providers:\n  swarm:\n    exposedByDefault: false\n')],
	noPortLabel: ['warning', 'server.port', stack(TRAEFIK, SITE.replace(/, traefik\S+port=80/, ''))],
	noSharedNetwork: ['warning', 'Connect both', stack(TRAEFIK, `${SITE}, networks: [back]`) + NETWORKS],
	wrongNetwork: [
		'warning',
		'full name',
		stack(TRAEFIK, `${withLabel('traefik.swarm.network=s_back')}, networks: [default, back]`) + NETWORKS,
		{ stack: 's' }
	],
	proxyError: [
		'warning',
		"EntryPoint doesn't exist",
		stack(TRAEFIK, withLabel('traefik.http.routers.b.entrypoints=web'))
	],
	noEntryPoint: ['warning', 'an entry point', stack(TRAEFIK.replace('80:80', '80:81'), SITE)],
	filteredOut: [
		'warning',
		'`constraints`',
		WITH_FILE,
		reading('providers:\n  swarm:\n    constraints: Label(`zone`, `public`)\n')
	],
	wrongPortLabel: ['error', 'server.port', stack(TRAEFIK, SITE.replace('port=80', 'port=81'))],
	noRoute: ['warning', 'TLS settings', stack(TRAEFIK, withLabel('traefik.http.routers.b.tls=true'))],
	containerLabels: ['warning', 'under `deploy`', stack(TRAEFIK, `image: nginx, ${routed('b')}`)],
	badAnswer: [
		'warning',
		'other services',
		stack('image: wordpress:6, ports: ["80:80"], environment: {WORDPRESS_DB_HOST: db}')
	],
	volumeStays: ['error', 'has the data today', stack(DB)],
	folderStays: ['error', 'has the data today', stack(DB.replace('one:', '/srv/db:'))],
	noVolume: ['error', 'copy it into a named volume', stack(POSTGRES)],
	separateCopies: ['error', 'whose copy you want', stack(`${DB}, deploy: {replicas: 2}`)],
	ownCopies: [
		'warning',
		'If they do replicate',
		stack('image: acme/galera, volumes: ["one:/var/lib/mysql"], deploy: {replicas: 3}')
	],
	sameFiles: ['error', 'only one task', stack(`${MYSQL}, deploy: {replicas: 2, ${PINNED}}`)],
	overlaps: ['error', '`stop-first`', stack(`${DB}, deploy: {${PINNED}, ${FIRST}}`)],
	localPath: ['warning', '`configs`', stack(`${OWN}, volumes: ["./a.toml:/a.toml"]`)],
	onWorker: ['error', 'node.role == manager', stack(TRAEFIK)],
	updateWaits: ['warning', 'Leave that room', stackText('update-stuck.yaml')],
	updateFails: [
		'warning',
		'stop-first',
		stack(
			`image: alpine, command: sh -c "mkdir /v/lock && sleep 9999", volumes: ["one:/v"], deploy: {${PINNED}, ${FIRST}}`
		)
	],
	updateSlow: ['warning', 'Shorten', stack('image: nginx, deploy: {replicas: 2, update_config: {delay: 1h}}')],
	stopsFirst: ['error', '`start-first`', stack(OWN)],
	allAtOnce: ['error', 'fewer tasks', stack(`${WEB}, deploy: {replicas: 2, update_config: {parallelism: 2}}`)],
	notReady: [
		'error',
		'Add a health check',
		stack(`${OWN}, deploy: {${FIRST}}, x-swarmlab: {starts: 9s, healthcheck: false}`)
	],
	readyTooSoon: ['error', 'real request', stack(`${OWN}, ${NO_CHECK}, deploy: {${FIRST}}, x-swarmlab: {starts: 9s}`)],
	proxyLags: ['error', 'lbswarm', stackText('behind-traefik.yaml')],
	dropsOthers: [
		'error',
		'its service name',
		`${stack(`${WEB}, configs: [{source: c, target: /etc/nginx/conf.d/default.conf}]`, `image: nginx, ${CHECK}, deploy: {${FIRST}}`)}configs: {c: {file: c.conf}}`,
		{ read: (path) => (path === 'c.conf' ? 'server { location / { proxy_pass http://tasks.b; } }' : undefined) }
	],
	needsDowntime: ['warning', 'quiet time', stack(`${OWN}, x-swarmlab: {alone: true}`)],
	noRollback: ['error', '`rollback`', stack(`${WEB}, ${CHECK}`)],
	unnoticed: ['error', 'Add a health check', stack(WEB)],
	passesCheck: ['error', 'real request', stack(`${WEB}, ${NO_CHECK}`)],
	manualRollback: ['warning', 'Make a backup', stack(DB)],
	rollbackFails: [
		'warning',
		'`rollback_config`',
		stack(
			`image: alpine, command: sh -c "(mkdir /v/1 || mkdir /v/2) && sleep 9999", volumes: ["one:/v"], deploy: {${PINNED}, update_config: {failure_action: rollback}}`
		)
	],
	oneReplica: ['warning', 'if they can work side by side', stack(WEB)],
	oneNode: [
		'warning',
		'Spread',
		stack(
			`image: alpine, command: sleep 6, deploy: {restart_policy: {condition: none}, resources: {reservations: {cpus: '2'}}, ${PINNED}}`,
			`${WEB}, deploy: {replicas: 2, resources: {reservations: {cpus: '0.1'}}, placement: {constraints: [node.role == worker]}}`
		)
	],
	staysWithData: ['warning', 'Keep backups', stack(`${DB}, deploy: {${PINNED}}`)],
	nowhereElse: ['error', 'another node', stack(`${WEB}, deploy: {replicas: 2, ${PINNED}}`)],
	notPushed: ['warning', 'Push it', stack('build: ., image: shop-backend')],
	openEverywhere: ['warning', 'every node', stack(`${DB}, ports: ["5432:5432"]`)],
	openOnNode: ['warning', 'its node', stack(`${DB}, ports: [{target: 5432, mode: host}]`)],
	onlyOnFailure: ['warning', '`any`', stack(`${WEB}, deploy: {restart_policy: {condition: on-failure}}`)],
	neverRestarts: ['warning', '`any`', stack(`${WEB}, deploy: {mode: global, restart_policy: {condition: none}}`)],
	restartsRunOut: ['warning', '`delay`', stack(`${WEB}, deploy: {restart_policy: {max_attempts: 3}}`)],
	notReplaced: ['error', '`restart_policy`', stack(`${WEB}, deploy: {restart_policy: {condition: none}}`)],
	needsOther: [
		'warning',
		'only this one',
		stack(
			`image: nginx, deploy: {${PINNED}}`,
			'image: nginx, healthcheck: {test: "curl -m 1 a", interval: 2s}, deploy: {mode: global, placement: {constraints: [node.role == worker]}}'
		)
	],
	noLeader: ['warning', 'three managers', stack(WEB), ONE_MANAGER],
	missing: ['warning', 'Create it', `${stack(WEB)}networks: {default: {external: true, name: edge}}`, OWN_SWARM],
	ignored: ['warning', 'restart_policy', stack(`${WEB}, restart: always`)],
	restartUsed: ['warning', 'restart_policy', stack(`${WEB}, restart: on-failure`)]
};

test.for(Object.keys(CAUSES) as Cause[])('%s has the expected severity and advice', (cause) => {
	const [level, advice, text, more] = CASES[cause];
	const found = findingIn(text, cause, more);
	expect(found.level).toBe(level);
	expect(messageOf(found, words)).toContain(advice);
});

test.for<[Cause, AssumptionKind, string]>([
	['invalid', 'variable', stack('image: nginx, ports: ["80:80/$PROTOCOL"]')],
	['noRoom', 'swarm', GREEDY],
	['rejected', 'swarm', stack(`${WEB}, deploy: {resources: {limits: {cpus: '4'}}}`)],
	['portTaken', 'swarm', HOST_PORTS],
	['unhealthy', 'unknownImage', stack(`${OWN}, ${CHECK.replace('2s', '1s, retries: 1')}`)],
	['ends', 'unknownJob', stack('image: acme/shop, command: rake db:migrate')],
	['unnoticed', 'unknownImage', stack(`${OWN}, deploy: {replicas: 2}`)],
	['separateCopies', 'variable', stack(`${DB}, deploy: {replicas: $N}`)],
	['volumeStays', 'swarm', stack(`${DB}, deploy: {placement: {constraints: [node.role == worker]}}`)],
	['separateCopies', 'swarm', stack(`${DB}, deploy: {mode: global, placement: {constraints: [node.role != worker]}}`)],
	['folderStays', 'variable', stack(DB.replace('one:', '$DATA:'))],
	['folderStays', 'path', stack(DB.replace('one:', '/mnt/pool/db:'))]
])('%s is a warning if it rests on the guess %s', ([cause, guess, text]) => {
	expect(findingIn(text, cause)).toMatchObject({ level: 'warning', restsOn: [{ guess }] });
});

test.for<[string, string, string[]]>([
	[
		'two volumes that lack one constraint',
		stack('image: acme/a, volumes: ["one:/a", "two:/b"]'),
		['error volumeStays', 'warning noRollback']
	],
	['a paused update with old tasks', stack(`${WEB}, ${CHECK}, deploy: {replicas: 2}`), ['warning noRollback']],
	[
		'a volume in the wrong place',
		stack(`${POSTGRES}, volumes: ["one:/data/db"]`),
		['error noVolume', 'warning manualRollback']
	],
	[
		'a folder that has been moved',
		stack(`${POSTGRES.replace('x}', 'x, PGDATA: /pg/16}')}, volumes: ["one:/pg"]`),
		['error volumeStays', 'warning manualRollback']
	],
	[
		'a random port',
		stack('image: acme/a, ports: ["3000"]'),
		['warning stopsFirst', 'warning unnoticed', 'warning oneReplica']
	],
	['a file that extends another', stack('hostname: a', 'hostname: b'), ['error invalid']],
	[
		'the Docker client',
		stack('image: docker:27-cli, command: sleep infinity'),
		['warning noRollback', 'warning oneReplica']
	],
	[
		'a helper for certificates',
		stack('image: acme/http-challenge, ports: ["80:80"]'),
		['warning stopsFirst', 'warning unnoticed', 'warning oneReplica']
	],
	['a scheduler', stack('image: acme/a, command: celery beat'), ['warning noRollback']],
	[
		'a dashboard',
		stack('image: adminer, ports: ["80:8080"]'),
		['warning stopsFirst', 'warning unnoticed', 'warning oneReplica']
	],
	['state in the container', stack('image: grafana/grafana'), ['warning noVolume', 'warning noRollback']],
	['a hint about data', stack('image: acme/a, x-swarmlab: {data: [/srv/a]}'), ['error noVolume', 'warning noRollback']],
	['a hint that there is no data', stack(`${DB}, x-swarmlab: {data: []}`), ['warning manualRollback']],
	[
		'a hint about a check',
		stack(`${OWN}, x-swarmlab: {healthcheck: true}, deploy: {replicas: 2, update_config: {failure_action: rollback}}`),
		[]
	],
	[
		'two servers on shared storage',
		stack(`${DB.replace('one:', 'nfs:')}, deploy: {replicas: 2}`),
		['error sameFiles', 'warning manualRollback']
	]
])('all findings for %s', ([, text, all]) => {
	expect(findingsOf(drilled(text)).map(({ level, cause }) => `${level} ${cause}`)).toEqual(all);
});

test('a proxy on a worker is one finding, however many sites it has', () => {
	const proxy = `${TRAEFIK}, deploy: {placement: {constraints: [node.role == worker]}}`;
	const sites = ['b', 'c'].map((name) => `image: nginx, deploy: {${routed(name)}}`);
	expect(findingsOf(drilled(stack(proxy, ...sites), {}, 1))).toMatchObject([{ cause: 'onWorker' }]);
});

test.for([
	['a rule for a loopback address', TRAEFIK, routed('b').replace('b.test', '127.0.0.1')],
	['a socket proxy', TRAEFIK.replace('--providers.swarm', '"--providers.swarm.endpoint=tcp://c:2375"'), routed('b')]
] as const)('visitors get their page from Traefik with %s', ([, traefik, labels]) => {
	const proxy = `${traefik}, deploy: {placement: {constraints: [node.role == manager]}}`;
	const report = drilled(
		stack(proxy, `image: nginx, deploy: {${labels}}`, 'image: tecnativa/docker-socket-proxy'),
		{},
		1
	);
	expect(findingsOf(report)).toEqual([]);
	expect(report.runs[0]!.visits.served).toBeGreaterThan(0);
});

test('a web server without visitors needs its capabilities too', () => {
	const report = drilled(stack('image: nginx, cap_drop: [SETUID]', 'image: httpd, cap_drop: [ALL]'), {}, 1);
	expect(findingsOf(report)).toMatchObject([{ cause: 'noCapability', name: 'SETUID' }]);
});

test('a label can have more values than the swarm has nodes', () => {
	const zones = [1, 2, 3].map(
		(n) => `image: nginx, deploy: {placement: {constraints: [node.role == worker, node.labels.z == ${n}]}}`
	);
	expect(findingsOf(drilled(stack(...zones), {}, 1))).toEqual([]);
});

test('each refused sysctl is reported once, and the service is still tested', () => {
	const text = `${stack(
		'image: nginx, sysctls: {vm.swappiness: 1, net.core.rmem_max: 1, net.core.somaxconn: 1024, kernel.shmmax: 1}',
		'image: nginx, sysctls: ["${NAME:-fs.file-max}=1", kernel.hostname=a, fs.mqueue.msg_max=20]',
		'image: nginx, networks: [outside], sysctls: [net.core.somaxconn=1024]'
	)}networks: {outside: {external: true, name: host}}`;
	const report = drilled(text, {}, 1);
	expect(findingsOf(report).map(({ level, cause, service, name }) => `${level} ${cause} ${service} ${name}`)).toEqual(
		['a net.core.rmem_max', 'a vm.swappiness', 'b fs.file-max', 'b kernel.hostname', 'c net.core.somaxconn'].map(
			(one) => `warning refusedSysctl ${one}`
		)
	);
	expect(report.runs[0]!.outcome).toMatchObject({ how: 'started', count: 3 });
	const deployed = JSON.stringify(
		report.runs[0]!.recording.inputs.find((one) => /drill\.yaml/.test(JSON.stringify(one)))
	);
	expect(deployed.match(/(?:vm|net|kernel|fs)\.[\w.-]+/g)).toEqual([
		'kernel.shmmax',
		'net.core.somaxconn',
		'fs.mqueue.msg_max'
	]);
});

test('data on the only manager is left behind when that node is drained', () => {
	const findings = findingsOf(
		drilled(stack(...['one', 'two', '/srv/c'].map((source) => DB.replace('one:', `${source}:`))), ONE_MANAGER)
	);
	expect(findings.filter(({ kind }) => kind === 'data-left-behind')).toHaveLength(3);
});

function withNginx(location: string): DrillFinding[] {
	const text = `${stack(`${WEB}, configs: [{source: c, target: /etc/nginx/conf.d/default.conf}]`, 'image: php:8.3-fpm')}configs: {c: {file: c.conf}}`;
	const settings = `server {\n location / {\n  proxy_set_header Host $host;\n  ${location};\n }\n}`;
	return findingsOf(drilled(text, { read: (path) => (path === 'c.conf' ? settings : undefined) }, 1));
}

test("FastCGI isn't simulated, but doesn't cause a finding", () => {
	expect(withNginx('fastcgi_pass b:9000')).toEqual([]);
});

test("the host that nginx can't find isn't hidden, but a password beside it is", () => {
	expect(withNginx('proxy_pass http://backend:3000')[0]!.detail).toContain('host not found in upstream "backend');
	expect(JSON.stringify(withNginx('proxy_pass http://hunter2:1234@backend'))).not.toContain('hunter2');
});
