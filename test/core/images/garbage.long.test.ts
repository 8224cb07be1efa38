// Tests that garbage sent to a port crashes neither the server nor the simulation.
import { expect, test } from 'vitest';
import { createWorld } from '../../../src/cli/create-world.ts';

const HAPROXY = 'defaults\n mode http\nlisten a\n bind :80\n server b 127.0.0.1:9\n';
const SERVERS: readonly (readonly [run: string, port: number])[] = [
	['nginx', 80],
	['httpd', 80],
	['traefik/whoami', 80],
	['traefik:v3 --entrypoints.web.address=:80 --accesslog', 80],
	['traefik:v3 --api.insecure', 8080],
	['-v /haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg haproxy', 80],
	['registry:2', 5000],
	['wordpress', 80],
	['dockersamples/examplevotingapp_vote', 80],
	['dockersamples/examplevotingapp_result', 80],
	['busybox httpd -f', 80]
];
const REQUESTS = [
	'hello\r\n\r\n',
	'\r\n\r\n',
	'\x16\x03\x01 a b\r\n\r\n',
	'GET / HTTP/1.1\r\n\r\n',
	'GET %zz HTTP/1.1\r\nHost: a\r\n\r\n',
	'GET /%zz/../..?%=%&a HTTP/1.1\r\nHost: [:\r\nCookie: =;%;\r\nAuthorization: Basic %\r\n\r\n',
	'OPTIONS * HTTP/1.1\r\nHost: a\r\n\r\nnonsense\r\n\r\n',
	'POST / HTTP/1.1\r\nHost: a\r\nContent-Length: -1\r\n\r\nvote=%',
	'POST /v2/a/blobs/uploads/?digest=% HTTP/1.1\r\nHost: a\r\nContent-Length: 6\r\n\r\nvote=%',
	'PUT /v2/a/manifests/1 HTTP/1.1\r\nHost: a\r\nContent-Length: 4\r\n\r\nnull',
	'constructor /api/constructor/__proto__ HTTP/1.0\r\n\r\n'
];

test.each(SERVERS)('%s', (run, port) => {
	const world = createWorld({ era: '29' });
	world.run(`echo '${HAPROXY}' > /haproxy.cfg; docker run -d --name server -p 99:${port} ${run}; sleep 10`);
	for (const request of REQUESTS) world.run(`printf %s '${request}' | timeout 1 nc localhost 99`);
	expect(world.run('curl -sk -m 1 https://localhost:99').code).not.toBe(7);
	expect(world.run("curl -s -m 20 -o /dev/null -w '%{http_code}' localhost:99").stdout).toMatch(/^[2-5]\d\d$/);
});

test.each([
	['nginx', '/etc/nginx/conf.d/default.conf', 'server { location / { proxy_pass http://127.0.0.1; } }', ''],
	['haproxy', '/usr/local/etc/haproxy/haproxy.cfg', HAPROXY.replace(':9', ':80'), ''],
	[
		'traefik:v3',
		'/a.yml',
		'http: { routers: { a: { rule: "Path(`/`)", service: a } }, services: { a: { loadBalancer: { servers: [url: "http://127.0.0.1"] } } } }',
		'--providers.file.filename=/a.yml'
	]
])('%s that passes requests to itself answers 502', (image, path, config, options) => {
	const world = createWorld({ era: '29' });
	world.run(`echo '${config}' > /config; docker run -d -p 80:80 -v /config:${path} ${image} ${options}; sleep 5`);
	expect(world.run("curl -s -o /dev/null -w '%{http_code}' localhost").stdout).toBe('502');
	expect(world.notes()).toContainEqual(expect.stringContaining('Is a proxy passing requests to itself?'));
});

test('the connections of a killed container are closed', () => {
	const world = createWorld({ era: '29' });
	world.run('docker network create lan; docker run -di --name far --network lan alpine nc -l -p 6379');
	world.run('docker run -d --name near --network lan redis:alpine redis-cli -h far ping; sleep 2');
	const state = (): string => world.run("sleep 2; docker inspect -f '{{.State.Status}}' far").stdout;
	expect(state()).toBe('running\n');
	world.run('docker kill near');
	expect(state()).toBe('exited\n');
});
