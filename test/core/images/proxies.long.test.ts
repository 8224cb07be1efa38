// Tests proxies in a swarm. recordings.long.test.ts compares them with the real programs on a single machine.
import { describe, expect, test } from 'vitest';
import { DEFAULT_ERA, type EraId } from '../../../src/core/era/era.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';

/** Starts a swarm with a manager, a worker and the network `front`. */
function startSwarm(era: EraId = DEFAULT_ERA) {
	const cluster = { machines: numberedMachines(1, 1), formed: true, network: DEFAULT_NETWORK };
	const world = new World({ version: RECORDING_VERSION, seed: 1, era, cluster, lesson: '', inputs: [], end: 0 });
	const run = (command: string): string => {
		let output: string | undefined;
		world.run('mgr1', command, ({ stdout, stderr }) => (output = stdout + stderr));
		while (output === undefined) world.sim.step();
		return output;
	};
	run('docker network create -d overlay --attachable front');
	return {
		run,
		write: (name: string, text: string) => run(`cat > ${name} <<'END'\n${text}\nEND`),
		status: (args: string) => run(`curl -s -o /dev/null -w '%{http_code}' ${args}`),
		page(url: string): string {
			let body: string | undefined;
			world.browse({ url, method: 'GET', body: '' }, (result) => (body = result.body));
			while (body === undefined) world.sim.step();
			return body;
		},
		notes: () => world.sim.notes.all().join('\n')
	};
}

const WHOAMI = 'docker service create -q --network front';

describe('nginx', () => {
	const NGINX =
		'docker run -qd --name door --network front -p 80:80 -v /root/door.conf:/etc/nginx/conf.d/default.conf nginx';

	test("doesn't start before the service behind it exists", () => {
		const { run, write } = startSwarm();
		write('door.conf', 'server {\n location / { proxy_pass http://app; }\n}');
		expect(run(`${NGINX} > /dev/null; docker wait door; docker logs door`)).toMatch(
			/^1\n[^]*nginx: \[emerg\] host not found in upstream "app" in \/etc\/nginx\/conf.d\/default.conf:2\n/
		);
	});

	test("caches a removed task's address until a reload, unless it uses a resolver and a variable", () => {
		const { run, write, status } = startSwarm();
		run(`${WHOAMI} --name app --endpoint-mode dnsrr traefik/whoami`);
		write(
			'door.conf',
			`server {
				location /once { proxy_pass http://app; }
				location /again { resolver 127.0.0.11 valid=5s; set $to tasks.app; proxy_pass http://$to; }
				location /nobody { resolver 127.0.0.11; set $to nobody; proxy_pass http://$to; }
			}`
		);
		run(`${NGINX}; sleep 1`);
		expect(['once', 'again', 'nobody'].map((path) => status(`localhost/${path}`))).toEqual(['200', '200', '502']);
		run('docker service update -q --force app');
		expect(['once', 'again'].map((path) => status(`localhost/${path}`))).toEqual(['502', '200']);
		expect(run('docker logs door')).toContain('connect() failed (113: No route to host) while connecting to upstream');
		expect(run('docker logs door')).toContain('nobody could not be resolved (3: Host not found)');
		run('docker exec door nginx -s reload; sleep 1');
		expect(status('localhost/once')).toBe('200');
	});

	test.each([
		['GET', '', 2],
		['POST', '', 1],
		['PATCH', '', 1],
		['POST', 'proxy_next_upstream timeout non_idempotent;', 2]
	])('after a timeout, a %s with %j has gone to %i of two servers', (method, setting, servers) => {
		const { run, write, status } = startSwarm();
		run(`${WHOAMI} --name app --replicas 2 traefik/whoami`);
		write('door.conf', `server { location / { ${setting} proxy_read_timeout 1s; proxy_pass http://tasks.app; } }`);
		run(`${NGINX}; sleep 1`);
		expect(status(`-X ${method} localhost/?wait=2s`)).toBe('504');
		expect(run('docker logs door').match(/upstream timed out/g)).toHaveLength(servers);
	});

	test('times out on a slow server, logs a client that disconnects, and finishes requests before it stops', () => {
		const { run, write, status } = startSwarm();
		run(`${WHOAMI} --name app traefik/whoami`);
		write('door.conf', 'server { location / { proxy_read_timeout 5s; proxy_pass http://app; } }');
		run(`${NGINX}; sleep 1`);
		expect(status('localhost/?wait=6s')).toBe('504');
		run('curl -s -m 1 localhost/?wait=4s; sleep 1');
		expect(run('docker logs door')).toContain(
			'upstream timed out (110: Connection timed out) while reading response header'
		);
		expect(run('docker logs door')).toContain('"GET /?wait=4s HTTP/1.1" 499 0');
		expect(run('curl -s localhost/?wait=3s & sleep 1; docker stop door; wait')).toContain('Hostname: ');
	});

	test("can't serve a file that only root may read, or start without a place to write", () => {
		const { run, status } = startSwarm();
		run('mkdir site; echo hello > site/index.html; chmod 600 site/index.html');
		run('docker run -qd --name door -p 80:80 -v /root/site:/usr/share/nginx/html nginx; sleep 1');
		expect(status('localhost')).toBe('403');
		expect(run('docker logs door')).toContain(
			'open() "/usr/share/nginx/html/index.html" failed (13: Permission denied)'
		);
		expect(run('docker run --read-only nginx')).toContain(
			'mkdir() "/var/cache/nginx/client_temp" failed (30: Read-only file system)'
		);
		expect(run('docker run --user 1000 nginx')).toContain(
			'mkdir() "/var/cache/nginx/client_temp" failed (13: Permission denied)'
		);
	});

	test('notes unsupported directives, except for tuning and those in its default files', () => {
		const { run, write, notes } = startSwarm();
		run('docker run --rm nginx nginx -t');
		expect(notes()).toBe('');
		write('door.conf', 'server { tcp_nopush on; limit_rate 1k; location / { autoindex on; } }');
		run(`${NGINX}; sleep 1`);
		expect(notes()).toBe(
			"Swarmlab doesn't simulate nginx's directives limit_rate and autoindex, so they have no effect here."
		);
	});
});

describe('Traefik', () => {
	const SOCKET = '--mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock';
	const ON_MANAGER = `${SOCKET} --constraint node.role==manager`;
	const gate = (options: string, image = 'traefik:v3.4', flags = '--providers.swarm'): string =>
		`docker service create -q --name gate --network front -p 80:80 -l traefik.enable=false ${options} ${image} ${flags}; sleep 3`;
	const app = (options = ''): string =>
		`${WHOAMI} --name app -l traefik.http.services.app.loadbalancer.server.port=80 ${options} traefik/whoami`;
	const hostnames = "for i in 1 2 3 4 5 6; do curl -s -H 'Host: app' localhost | grep Hostname; done | sort -u | wc -l";

	test.each([
		['without the socket', DEFAULT_ERA, '', 'Cannot connect to the Docker daemon at unix:///var/run/docker.sock'],
		['on a worker', DEFAULT_ERA, `${SOCKET} --constraint node.role==worker`, 'This node is not a swarm manager'],
		['as another user', DEFAULT_ERA, `${ON_MANAGER} --user 1000`, 'permission denied while trying to connect'],
		['with Docker 29', '29', ON_MANAGER, 'client version 1.24 is too old']
	] as const)('keeps running %s, says why it finds nothing, and answers 404', (_, era, options, message) => {
		const { run, status } = startSwarm(era);
		run(`${app()}; ${gate(options)}`);
		expect(run('docker service logs --raw gate')).toContain(message);
		expect(status("-H 'Host: app' localhost")).toBe('404');
	});

	test('balances round-robin, and discovers new tasks at its next poll', () => {
		const { run } = startSwarm('29');
		run(`${app('--replicas 2')}; ${gate(ON_MANAGER, 'traefik:v3.6')}`);
		expect(run(hostnames)).toBe('2\n');
		expect(run(`docker service scale -d app=3 > /dev/null; sleep 3; ${hostnames}`)).toBe('2\n');
		expect(run(`sleep 15; ${hostnames}`)).toBe('3\n');
	});

	test("answers 504 after 30 seconds if it uses a network that it isn't on", () => {
		const { run, status } = startSwarm();
		run(
			`docker network create -d overlay back; ${app('--network back -l traefik.swarm.network=back')}; ${gate(ON_MANAGER)}`
		);
		expect(run("curl -s -w ' %{time_total}' -H 'Host: app' localhost")).toMatch(/^Gateway Timeout 30\./);
		run('docker service update -q --label-add traefik.swarm.network=front app; sleep 15');
		expect(status("-H 'Host: app' localhost")).toBe('200');
	});

	test("fails intermittently if it isn't told which of two networks to use", () => {
		const { run } = startSwarm();
		run(`docker network create -d overlay back; ${app('--network back')}; ${gate(ON_MANAGER)}`);
		const codes = run(
			"for i in $(seq 30); do curl -s -m 1 -o /dev/null -w '%{http_code}\\n' -H 'Host: app' localhost; sleep 15; done | sort -u"
		);
		expect(codes).toBe('000\n200\n');
	});

	test('finds containers at once with the Docker provider, by the port that they expose', () => {
		const { run, status } = startSwarm();
		run(
			'docker run -qd -p 80:80 -v /var/run/docker.sock:/var/run/docker.sock traefik:v3.4 --providers.docker; sleep 2'
		);
		run('docker run -qd --name one traefik/whoami; sleep 1');
		expect(status("-H 'Host: one' localhost")).toBe('200');
		run('docker stop one; sleep 1');
		expect(status("-H 'Host: one' localhost")).toBe('404');
	});

	test("makes rules from a template, shows labels as text in the dashboard, and says what it doesn't simulate", () => {
		const { run, page, notes } = startSwarm();
		run(app("-l 'traefik.http.routers.<b>.middlewares=slow' -l traefik.http.middlewares.slow.ratelimit.average=1"));
		const flags =
			"'--providers.swarm.defaultRule=Host(`{{ .Name }}.test`)' --api.insecure --certificatesresolvers.le.acme.tlschallenge";
		const idle = '--entrypoints.web.address=:80 --entrypoints.web.transport.respondingTimeouts.idleTimeout=1s';
		run(gate(`${ON_MANAGER} -p 8080:8080`, 'traefik:v3.4', `${flags} ${idle}`));
		expect(page('http://app.test/')).toContain('X-Forwarded-Host: app.test');
		expect(page('http://10.0.0.1:8080/')).toContain('<td>&lt;b&gt;@swarm</td><td>Host(`app.test`)</td>');
		expect(notes()).toContain("Swarmlab doesn't simulate Let's Encrypt");
		expect(notes()).toContain("Traefik's setting http.middlewares.slow.rateLimit");
		expect(notes()).toContain('transport.respondingTimeouts');
	});
});

test('HAProxy drops removed tasks, keeps its configuration if the new one is invalid, and exits with 0', () => {
	const { run, write, status } = startSwarm();
	run(`${WHOAMI} --name app --replicas 2 traefik/whoami`);
	write(
		'lb.cfg',
		'resolvers dns\n parse-resolv-conf\nlisten web\n mode http\n bind :8080\n server-template s 3 tasks.app:80 resolvers dns init-addr none'
	);
	run(
		'docker run -qd --name lb --network front -p 80:8080 -v /root/lb.cfg:/usr/local/etc/haproxy/haproxy.cfg haproxy; sleep 2'
	);
	run('docker service scale app=1; echo nonsense >> lb.cfg; sleep 2');
	expect(run('docker logs lb')).toContain('is going DOWN for maintenance (No IP for server ). 1 active');
	run('docker kill -s HUP lb; sleep 1');
	expect(run('docker logs lb')).toContain("unknown keyword 'nonsense' in 'listen' section");
	expect([status('localhost'), status('localhost')]).toEqual(['200', '200']);
	expect(run('docker stop lb; docker wait lb')).toBe('lb\n0\n');
});

test("httpd says that it doesn't read a changed configuration, and apachectl stops it", () => {
	const { run, write, notes } = startSwarm();
	run('docker run -qd --name plain httpd; sleep 1');
	expect(notes()).toBe('');
	expect(run('docker exec plain apachectl -k stop; docker wait plain')).toBe('0\n');
	write('httpd.conf', 'Listen 8080');
	run('docker run -d -v /root/httpd.conf:/usr/local/apache2/conf/httpd.conf httpd; sleep 1');
	expect(notes()).toContain("Swarmlab's httpd doesn't read or check your configuration");
});

test('whoami supports a settable health status, JSON responses and flags', () => {
	const { run, status } = startSwarm();
	run('docker run -qd -p 80:2001 traefik/whoami --port=2001 -name ann; sleep 1');
	expect([status('localhost/health'), status('-d 500 localhost/health'), status('localhost/health')]).toEqual([
		'200',
		'200',
		'500'
	]);
	expect(JSON.parse(run('curl -s localhost/api'))).toMatchObject({
		name: 'ann',
		url: '/api',
		headers: { Accept: ['*/*'] }
	});
	expect(run('docker run traefik/whoami --prot 1; echo $?')).toMatch(/^2\nflag provided but not defined: -prot\n/);
});
