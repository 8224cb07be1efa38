import { describe, expect, test } from 'vitest';
import { parseImages } from '../../../src/core/lesson/course/images.ts';
import { numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { World } from '../../../src/common/eager-world.ts';
import { smallSwarm } from '../images/small-swarm.ts';

const TABLE = `
example/web:v1,latest:
  port: 80
  log: [starting, listening]
  replies:
    /: "hello from {container}"
    /broken: { status: 500, body: "oh no" }
  access: '"{method} {path}" {status}'
example/proxy:v1:
  needs: { names: [api], says: "host not found: {name}", code: 7 }
example/job:v1:
  ends: { after: 3s, says: "out of luck", code: 3 }
`;

function machine(): (command: string) => string {
	const world = new World({
		version: 1,
		seed: 1,
		era: '28.2',
		cluster: {
			machines: numberedMachines(1, 0),
			formed: true,
			network: '10.0.0.',
			images: parseImages(TABLE, 'images.yaml')
		},
		lesson: '',
		inputs: [],
		end: 0
	});
	return (command) => {
		let output = '';
		world.run('mgr1', command, ({ stdout, stderr }) => (output = stdout + stderr));
		world.sim.runUntil(world.sim.now + 20_000);
		return output;
	};
}

test('a scripted image responds, logs and exits as its definition says', () => {
	const run = machine();
	run('docker service create --name web -p 80:80 example/web');
	expect(run('curl -s localhost')).toMatch(/^hello from [0-9a-f]{12}$/);
	expect(run("curl -s -o /dev/null -w '%{http_code}' localhost/broken")).toBe('500');
	expect(run('docker logs $(docker ps -q)')).toBe('starting\nlistening\n"GET /" 200\n"GET /broken" 500\n');
	expect(run('docker run example/job:v1; echo $?')).toMatch(/^3\n.*\nout of luck\n$/s);
	expect(run('docker run example/proxy:v1; echo $?')).toMatch(/^7\n.*\nhost not found: api\n$/s);
});

test('an image without the newer keys parses to unchanged data, so its ID is stable', () => {
	expect(JSON.stringify(parseImages(TABLE, 'images.yaml').slice(0, 2))).toBe(
		'[{"name":"example/web","tags":["v1","latest"],"sizeMb":20,"port":80,"startsMs":0,"log":["starting","listening"],"replies":{"/":{"status":200,"type":"text/plain","body":"hello from {container}"},"/broken":{"status":500,"type":"text/plain","body":"oh no"}},"access":"\\"{method} {path}\\" {status}","stops":0},' +
			'{"name":"example/proxy","tags":["v1"],"sizeMb":20,"port":0,"startsMs":0,"log":[],"replies":{},"access":"","stops":0,"needs":{"names":["api"],"says":"host not found: {name}","code":7}}]'
	);
});

const SHOP = `
example/shop:v1:
  port: 80
  settings:
    COLOR: blue
    DB: db:6379
    KEY: { file: true, code: 4 }
  files:
    offer: { path: /etc/offer, default: nothing, when: request }
  calls:
    db: { to: "{DB}", when: start, tries: 3, every: 2s, says: "no database: {error}", code: 5 }
    price: { to: "http://prices/tea", paths: [/price], timeout: 1s, fails: { status: 502, body: "{error}" } }
  log: "open with {KEY}"
  replies:
    /: "<p>{COLOR} {offer} {unknown}</p>"
    /price: "tea for {price}"
example/prices:v1: { port: 80, replies: { /tea: "3" } }
example/prices:slow: { port: 80, replies: { /tea: { body: "3", takes: 2s } } }
example/prices:broken: { port: 80, replies: { /tea: { status: 503 } } }
example/leak:time: { memory: { start: 40, minute: 30 } }
example/leak:requests: { port: 80, memory: { start: 40, request: 10 }, replies: { /: ok } }
example/stop:polite:
  port: 80
  replies: { /: ok, /slow: { body: done, takes: 5s } }
  stops: { says: closing, takes: 1s, finishes: true, code: 3 }
example/stop:rude: { port: 80, replies: { /: ok, /slow: { body: done, takes: 5s } } }
example/stop:deaf: { stops: { signals: [SIGQUIT] } }
`;
const shopImages = parseImages(SHOP, 'images.yaml');

test('an image reads its settings and files, and depends on other services', () => {
	const { run, text } = smallSwarm({ images: shopImages });
	const shop = (options: string): string => `docker run --network lane ${options} example/shop:v1`;
	run('docker network create lane; docker pull example/shop:v1; docker pull redis; echo walnut > key');
	expect(run(shop(''))).toMatchObject({ stderr: 'KEY: not set\n', code: 4 });
	expect(text(shop('-e KEY_FILE=/key'))).toBe('KEY: /key: No such file or directory\n');
	expect(run(shop('-e KEY=a'))).toMatchObject({ stderr: 'no database: db:6379: no such host\n'.repeat(3), code: 5 });

	run(shop("-d --name shop -p 80:80 -v ./key:/key -e KEY_FILE=/key -e COLOR='<red>' -e DB=store:6379"));
	run('docker run -d --network lane --name store redis', 5);
	expect(run('docker logs shop').stdout).toBe('open with walnut\n');
	expect(text('curl -s localhost')).toBe('<p>&lt;red&gt; nothing {unknown}</p>');
	run("docker exec shop sh -c 'printf cake > /etc/offer'");
	expect(text('curl -s localhost')).toContain(' cake ');

	const price = (): string => text("curl -s -w ' %{http_code}' localhost/price");
	expect(price()).toBe('http://prices/tea: no such host 502');
	for (const [tag, expected] of [
		['v1', 'tea for 3 200'],
		['slow', 'http://prices/tea: timed out 502'],
		['broken', 'http://prices/tea: status 503 502']
	]) {
		run(`docker rm -f prices; docker run -d --network lane --name prices example/prices:${tag}`, 1);
		expect(price()).toBe(expected);
	}
});

test('an image whose memory use grows is killed at its limit', () => {
	const { run, text } = smallSwarm({ images: shopImages });
	const state = (name: string): string => text(`docker inspect -f '{{.State.ExitCode}} {{.State.OOMKilled}}' ${name}`);
	run('docker run -d --name timed -m 64m example/leak:time', 40);
	expect(state('timed')).toBe('0 false\n');
	run('sleep 15');
	expect(state('timed')).toBe('137 true\n');
	run('docker run -d --name asked -m 64m -p 80:80 example/leak:requests', 1);
	expect(text('for i in 1 2 3; do curl -s localhost; done', 1)).toBe('okok');
	expect(state('asked')).toBe('137 true\n');
});

test('an image stops as its definition says', () => {
	const { run, text } = smallSwarm({ images: shopImages });
	const stopDuringRequest = (tag: string): string => {
		run(`docker rm -f it; docker run -d --name it -p 80:80 example/stop:${tag}`, 1);
		const lateRequest = '(sleep 3; curl -s localhost; echo " late $?") >late';
		run(`(curl -s localhost/slow; echo " slow $?") >slow & ${lateRequest} & sleep 1; docker stop it; wait`);
		return text("cat slow late; docker logs it; docker inspect -f '{{.State.ExitCode}}' it");
	};
	expect(stopDuringRequest('polite')).toMatch(/^done slow 0\n late (7|56)\nclosing\n3\n$/);
	expect(stopDuringRequest('rude')).toMatch(/^ slow 52\n late 7\n0\n$/);
	for (const [option, code] of [
		['', '137'],
		['--stop-signal SIGQUIT', '0']
	]) {
		run(`docker rm -f it; docker run -d --name it ${option} example/stop:deaf; docker stop it`);
		expect(text("docker inspect -f '{{.State.ExitCode}}' it")).toBe(`${code}\n`);
	}
});

describe('errors give the line and the allowed values', () => {
	test.each([
		['example/web:\n  port: 80\n', 'images.yaml:1', 'example/web:v1'],
		['example/web:v1:\n  prot: 80\n', 'images.yaml:2', 'port'],
		['example/web:v1:\n  port: 80\n  replies:\n    index: hi\n', 'images.yaml:4', 'path'],
		['example/web:v1:\n  ends: { after: soon }\n', 'images.yaml:2', '30s'],
		['a/b:v1:\n  settings:\n    A: 1\n    B:\n      files: true\n', 'images.yaml:5', '`file`'],
		['a/b:v1:\n  settings:\n    A: 1\n  files:\n    A: /a\n', 'images.yaml:5', 'another name'],
		['a/b:v1:\n  files:\n    a: { default: x }\n', 'images.yaml:3', '`path`'],
		['a/b:v1:\n  calls:\n    db:\n      to: db\n', 'images.yaml:4', 'db:5432'],
		['a/b:v1:\n  settings: { HOST: db }\n  calls:\n    db: "{HOTS}:1"\n', 'images.yaml:4', 'Allowed: HOST'],
		['a/b:v1:\n  calls:\n    db:\n      to: db:1\n      when: request\n', 'images.yaml:5', '`replies`'],
		['a/b:v1:\n  calls:\n    db:\n      to: db:1\n      fails: no\n', 'images.yaml:5', 'when: request'],
		['a/b:v1:\n  replies: { /: x }\n  calls:\n    db: { to: "db:1", paths: /a }\n', 'images.yaml:4', 'Allowed: /'],
		['a/b:v1:\n  calls:\n    db: { to: "db:1", tries: many }\n', 'images.yaml:3', 'forever'],
		['a/b:v1:\r\n  port: 1\r\n  memory: 80MB\r\n', 'images.yaml:3', 'megabytes'],
		['a/b:v1:\n  stops: { signals: [SIGKILL] }\na/b:v2:\n  signals: 1\n', 'images.yaml:2', 'SIGTERM']
	])('%j', (text, place, allowed) => {
		expect(() => parseImages(text, 'images.yaml')).toThrowError(new RegExp(`${place}.*${allowed}`, 's'));
	});
});
