import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { startMachines, type StartedMachines } from '../world/started-machines.ts';

const ENTRY_POINTS = '--entrypoints.web.address=:80 --entrypoints.secure.address=:443';
const HTTP = '@httpchallenge.entrypoint=web';
const STAGING = '@caserver=https://acme-staging-v02.api.letsencrypt.org/directory';
const spelledOut = (flags: string): string => flags.replace(/(^| )@/g, ' --certificatesresolvers.le.acme.');

interface Server extends StartedMachines {
	route(rule: string, tls?: string): void;
	/** Restarts Traefik in a new container with these flags, and returns its log. */
	start(flags: string, options?: string, version?: string): string;
	/** Runs curl on the laptop and returns its output. Status 418 means that the request reached the service behind Traefik. */
	visit(name?: string): string;
}

function startServer(): Server {
	const started = startMachines('29', {
		machines: [
			{
				name: 'mgr1',
				role: 'manager',
				host: 11,
				public: '203.0.113.11',
				names: ['shop.example.com', 'www.example.com']
			},
			{ name: 'laptop', role: 'worker', host: 20, outside: true }
		]
	});
	const { run, wait } = started;
	const route = (rule: string, tls = ''): void =>
		void run(
			`echo 'http: {routers: {shop: {rule: "${rule}", service: noop@internal, tls: {certResolver: le, ${tls}}}}}' >routes.yml`
		);
	route('Host(`shop.example.com`)');
	return {
		...started,
		route,
		start(flags, options = '-p 80:80 -p 443:443', version = '3.7') {
			run(
				`docker rm -f proxy; docker run -d --name proxy ${options} -v /root:/work -w /work traefik:v${version} --providers.file.filename=routes.yml ${ENTRY_POINTS} ${spelledOut(flags)}`
			);
			wait(20);
			return run('docker logs proxy');
		},
		visit: (name = 'shop.example.com') => run(`curl -sS -w '%{http_code}' https://${name}`, 'laptop')
	};
}

test("logs, responses and stored data match the real Traefik's", () => {
	const { run, start, visit } = startServer();
	const cases = [
		...readFileSync('test/support/data/acme/traefik.txt', 'utf8').matchAll(/^\$ (.*)\n> (.*)\n((?:\| .*\n)*)= (.*)/gm)
	];
	// Ignore order and repetition, which depend on goroutines. Also mask the address and messages of Pebble, the test CA.
	const linesOf = (log: string): Set<string> =>
		new Set(
			log
				.replace(/^\S+ /gm, '')
				.replace(/CA=\S+/g, 'CA')
				.replace(/(:unauthorized ::).*404/, '$1')
				.split('\n')
		);
	for (const [, prepare, flags, log, outcome] of cases) {
		run(prepare!);
		start(`--log.level=info @email=ada@mail.org @keytype=EC256 ${flags}`);
		const status = run("curl -so /dev/null -w '%{http_code}' shop.example.com/.well-known/acme-challenge/other");
		expect.soft(linesOf(run("docker logs proxy 2>&1 | grep -iE 'acme|resolver| ERR '")), flags).toEqual(linesOf(log!));
		const mode = run('stat -c %a acme.json 2>/dev/null').trim();
		expect.soft(`status ${status}, certificates ${Number(visit() === '418')}, mode ${mode}`, flags).toBe(outcome);
	}
	console.log(`${cases.length} recorded cases`);
	expect(cases.length).toBeGreaterThan(10);
});

test('a challenge needs its port, and both inbound and outbound access', () => {
	const { run, start, visit } = startServer();
	expect(start(HTTP, '-p 443:443')).toMatch(/203.0.113.11: Fetching http:\S+ Connection refused/);
	expect(start('@tlschallenge', '-p 80:80', '2.11')).toMatch(
		/domains \\"shop.example.com\\": .*203.0.113.11: Connection refused/
	);
	run('fault block mgr1 443');
	expect(start('@tlschallenge') + run('sleep 20; docker logs proxy')).toMatch(/Timeout during connect|i\/o timeout/);
	run('fault heal; docker network create --internal closed');
	expect(start(HTTP, '--network closed')).toContain('cannot get ACME client get directory');
	run('docker run -d -p 80:80 nginx');
	expect(start(HTTP, '-p 443:443')).toMatch(/Invalid response from \S+ 404/);
	expect(start('@tlschallenge', '-p 443:443')).toBe('');
	expect(visit()).toBe('418');
});

test('orders one certificate for all names of a rule, and fails unless they all point to this server', () => {
	const { run, route, start, visit } = startServer();
	for (const [name, problem] of Object.entries({
		'shpo.example.com': 'NXDOMAIN',
		'shop.test': 'valid public suffix',
		shop: 'at least one dot',
		'docker.com': 'unauthorized'
	})) {
		route(`Host(\`shop.example.com\`) || Host(\`${name}\`)`);
		expect(start(HTTP)).toContain(problem);
		expect(visit()).toContain('self-signed');
	}
	route('PathPrefix(`/`)', 'domains: [{main: "*.example.com"}]');
	expect(start(HTTP)).toContain('could not determine solvers');
	route('PathPrefix(`/`)', 'domains: [{main: shop.example.com, sans: [www.example.com]}]');
	start(HTTP);
	expect([visit(), visit('www.example.com')]).toEqual(['418', '418']);
	expect(run("jq -r '.le.Certificates[0].certificate' acme.json | base64 -d | openssl x509 -noout -text")).toContain(
		'DNS:shop.example.com, DNS:www.example.com'
	);
});

test('keeps a staging certificate, and hits the rate limit at the sixth production certificate', () => {
	const { run, start, visit } = startServer();
	start(`${HTTP} ${STAGING}`);
	start(HTTP);
	expect(visit()).toContain('unable to get local issuer certificate');
	for (let count = 0; count < 5; count++) {
		run('rm acme.json');
		start(HTTP);
		expect(visit()).toBe('418');
	}
	expect(start(`${HTTP} @storage=/tmp/acme.json`)).toContain('rateLimited :: too many certificates (5)');
	expect(visit()).toContain('self-signed');
	expect(start(HTTP)).toBe('');
	expect(visit()).toBe('418');
});

test('blocks an account after five failures', () => {
	const { start } = startServer();
	for (let count = 0; count < 5; count++) expect(start(HTTP, '')).toContain('Connection refused');
	expect(start(HTTP)).toContain('too many failed authorizations (5)');
});

test('renews a certificate that ends within 30 days', () => {
	const { run, start, visit } = startServer();
	for (const [days, answer] of [
		[31, 'self-signed'],
		[29, '418']
	] as const) {
		run(`openssl req -x509 -newkey rsa:2048 -nodes -days ${days} -keyout key -out crt -subj /CN=shop.example.com`);
		run(
			`printf '{"le":{"Certificates":[{"domain":{"main":"shop.example.com"},"certificate":"%s","key":"%s"}]}}' $(base64 -w0 crt) $(base64 -w0 key) >acme.json; chmod 600 acme.json`
		);
		start(HTTP);
		expect(visit()).toContain(answer);
	}
});

test("replicas can't answer each other's challenges", () => {
	const { run, wait } = startServer();
	run(
		`docker service create --name proxy --replicas 4 -p 80:80 --mount type=bind,src=/root,dst=/work traefik:v3.7 --providers.file.filename=/work/routes.yml ${ENTRY_POINTS} ${spelledOut(HTTP)}`
	);
	wait(20);
	expect(run('docker service logs proxy')).toMatch(/Invalid response from \S+ 404/);
});

test("survives any acme.json, and says what it doesn't simulate", () => {
	const { run, start, visit, notes } = startServer();
	for (const text of [
		'null',
		'[1]',
		'{"le":{"Account":7}}',
		'{"le":{"Certificates":[null]}}',
		'{"le":{"Certificates":[{"domain":{"main":""},"certificate":"x","key":""}]}}'
	]) {
		run(`echo '${text}' >acme.json; chmod 600 acme.json`);
		start(`${HTTP} ${STAGING}`);
		expect(visit(), text).toContain('SSL certificate problem');
	}
	start('@dnschallenge.provider=cloudflare');
	start('@tlschallenge @caserver=https://ca.example.org/directory');
	expect(notes().join()).toMatch(/dnsChallenge.*caServer/);
});
