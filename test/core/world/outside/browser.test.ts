import { describe, expect, it } from 'vitest';
import { resolveUrl } from '../../../../src/core/programs/http/url.ts';
import type { PageRequest, PageResult } from '../../../../src/core/world/outside/page.ts';
import { parseUrl } from '../../../../src/core/programs/http/url.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION, readRecording } from '../../../../src/core/world/recording.ts';

function newWorld(): World {
	return new World({
		version: RECORDING_VERSION,
		seed: 7,
		era: '28.2',
		cluster: { machines: numberedMachines(1, 1), formed: true, network: DEFAULT_NETWORK },
		lesson: '',
		inputs: [],
		end: 0
	});
}

function run(world: World, command: string): void {
	let ended = false;
	world.run('mgr1', command, () => (ended = true));
	for (let i = 0; i < 600 && !ended; i++) world.sim.runUntil(world.sim.now + 100);
	expect(ended).toBe(true);
}

function browse(world: World, url: string, more: Partial<PageRequest> = {}): PageResult {
	let result: PageResult | undefined;
	world.browse({ url, method: 'GET', body: '', ...more }, (page) => (result = page));
	for (let i = 0; i < 2000 && !result; i++) world.sim.runUntil(world.sim.now + 100);
	return result!;
}

describe("the browser's connection", () => {
	function website(): { world: World; load: (more?: Partial<PageRequest>) => string } {
		const world = newWorld();
		run(world, 'docker service create --name web --replicas 4 -p 8080:80 nginx:alpine');
		const load = (more: Partial<PageRequest> = { connection: 'kept' }): string => {
			const { connection, failure } = browse(world, 'http://mgr1:8080/', more);
			return failure ?? `${world.view.requests.at(-1)!.task} ${connection}`;
		};
		return { world, load };
	}
	const replicasIn = (loads: string[]): number => new Set(loads.map((one) => one.split(' ')[0])).size;

	it('stays with one replica, until the learner asks for a new one or it has been idle for a minute', () => {
		const { world, load } = website();
		const reloads = [load(), load(), load(), load(), load()];
		expect(replicasIn(reloads)).toBe(1);
		expect(reloads.map((one) => one.split(' ')[1])).toEqual(['new', 'reused', 'reused', 'reused', 'reused']);
		const second = load({ connection: 'new' });
		world.sim.runUntil(world.sim.now + 59_000);
		expect(load()).toBe(second.replace('new', 'reused'));
		world.sim.runUntil(world.sim.now + 61_000);
		const third = load();
		expect([replicasIn([reloads[0]!, second, third]), third]).toEqual([3, expect.stringMatching(/new$/)]);
	});

	it.each([
		['its replica is replaced', 'docker service update --force web'],
		["its replica's machine loses power", 'fault power off wrk1; sleep 40']
	])('is replaced when %s', (_name, command) => {
		const { world, load } = website();
		do load({ connection: 'new' });
		while (world.view.requests.at(-1)!.node !== 'wrk1');
		run(world, command);
		expect(load()).toMatch(/^web\.\d new$/);
	});

	it('needs version 5 of the recording, while older ones still open a connection for each page', () => {
		const { world, load } = website();
		expect(replicasIn([load({}), load({}), load({}), load({})])).toBe(4);
		expect(world.recording().version).toBe(1);
		expect(replicasIn([load(), load()])).toBe(1);
		const recording = readRecording(JSON.stringify(world.recording()));
		const copy = new World(recording);
		copy.sim.runUntil(recording.end);
		expect([recording.version, copy.sim.trace.hash()]).toEqual([5, world.sim.trace.hash()]);
	});
});

describe('the browser beside the cluster', () => {
	it('shows the page of a service on any node, and appears as a separate client in the diagrams', () => {
		const world = newWorld();
		run(world, 'docker service create --name web -p 8080:80 nginx:alpine');
		for (const machine of world.machines) {
			const page = browse(world, `http://${machine.address}:8080/`);
			expect(page).toMatchObject({ status: 200, contentType: 'text/html' });
			expect(page.body).toContain('<title>Welcome to nginx!</title>');
			expect(world.view.requests.at(-1)).toMatchObject({ client: 'browser', to: machine.hostname, service: 'web' });
		}
	});

	it("votes in tu-demo's poll, where each replica has its own count and an update resets it", () => {
		const world = newWorld();
		run(world, 'docker service create --name poll -p 80:80 nigelpoulton/tu-demo:v1');
		const url = `http://${world.machine('mgr1').address}/`;
		const vote = (body: string): string => browse(world, url, { method: 'POST', body }).body;
		expect(browse(world, url).body).toMatch(/<button name="vote" value="Football".*<b>0<\/b>/);
		vote('vote=Football');
		expect(vote('vote=Football')).toMatch(/value="Football".*<b>2<\/b>[^]*value="Soccer".*<b>0<\/b>/);
		expect(vote('vote=Chess')).toMatch(/value="Football".*<b>2<\/b>/);
		expect(browse(world, url).body).toMatch(/value="Football".*<b>2<\/b>/);
		run(world, 'docker service update --image nigelpoulton/tu-demo:v2 poll');
		expect(browse(world, url).body).toMatch(/tu-demo v2[^]*value="Tea".*<b>0<\/b>/);
	});

	it('explains why a page failed to load', () => {
		const world = newWorld();
		const address = world.machine('mgr1').address;
		expect(browse(world, `http://${address}:9999/`)).toMatchObject({ failure: 'refused', status: 0 });
		expect(browse(world, `http://${address.replace(/\d+$/, '99')}/`)).toMatchObject({
			failure: 'unreachable',
			ms: 3070
		});
		expect(browse(world, 'http://nobody/')).toMatchObject({ failure: 'unknown host' });
		expect(browse(world, 'ftp://mgr1/')).toMatchObject({ failure: 'no address' });
		world.fault('power off wrk1');
		expect(browse(world, 'http://wrk1/').failure).toBe('timeout');
	});

	it("follows a proxy's redirect to HTTPS on a custom hostname, and keeps cookies", () => {
		const world = newWorld();
		const config = `server { listen 80; server_name blog.test; return 301 https://$host$request_uri; }
			server { listen 443 ssl; ssl_certificate /tls/cert; ssl_certificate_key /tls/key;
				location = /in { add_header Set-Cookie "user=ada; Path=/"; return 302 /; }
				location = /out { add_header Set-Cookie "user=; Max-Age=0"; return 302 /; }
				location / { return 200 "[$http_cookie]"; } }`;
		run(
			world,
			'mkdir /tls; openssl req -x509 -newkey rsa:2048 -nodes -keyout /tls/key -out /tls/cert -subj /CN=blog.test'
		);
		run(world, `echo '${config}' > /site.conf`);
		run(
			world,
			'docker run -d -p 80:80 -p 443:443 -v /tls:/tls -v /site.conf:/etc/nginx/conf.d/default.conf nginx; sleep 2'
		);
		expect(browse(world, 'blog.test/a')).toMatchObject({
			url: 'https://blog.test/a',
			body: '[]',
			distrust: 'self-signed'
		});
		expect(browse(world, 'https://blog.test/in').body).toBe('[user=ada]');
		expect(browse(world, 'https://shop.test/').body).toBe('[]');
		expect(browse(world, 'https://blog.test/out').body).toBe('[]');
		expect(browse(world, 'https://blog.test:80/')).toMatchObject({ failure: 'no tls' });
		expect(browse(world, 'http://nginx.org/')).toMatchObject({ failure: 'unknown host' });
	});

	it('is not cut off by a partition, nor named as one of its sides', () => {
		const world = newWorld();
		run(
			world,
			'docker service create --name web --mode global --publish published=8080,target=80,mode=host nginx:alpine'
		);
		browse(world, 'http://mgr1:8080/');
		world.fault('partition mgr1 | wrk1');
		world.sim.runUntil(world.sim.now + 1);
		const sides = world.sim.trace.retained.findLast((event) => event.type === 'net.partition');
		expect(sides).toMatchObject({ sides: [['mgr1'], ['wrk1']] });
		for (const name of ['mgr1', 'wrk1']) expect(browse(world, `http://${name}:8080/`).status).toBe(200);
	});

	it('is recorded like any other input, and replays identically', () => {
		const world = newWorld();
		run(world, 'docker service create --name web -p 8080:80 nginx:alpine');
		browse(world, 'http://wrk1:8080/');
		const recording = readRecording(JSON.stringify(world.recording()));
		expect(recording.inputs.map(({ type }) => type)).toEqual(['run', 'browse']);
		const again = new World(recording);
		again.sim.runUntil(recording.end);
		expect(again.sim.trace.hash()).toBe(world.sim.trace.hash());
	});

	it('follows links as a browser resolves them (RFC 3986, 5.2)', () => {
		const from = parseUrl('http://mgr1:8080/a/b?c=1')!;
		for (const [to, url] of [
			['/x', 'http://mgr1:8080/x'],
			['x', 'http://mgr1:8080/a/x'],
			['?d=2', 'http://mgr1:8080/a/b?d=2'],
			['', 'http://mgr1:8080/a/b?c=1'],
			['//wrk1/y', 'http://wrk1/y'],
			['http://wrk1:81/z', 'http://wrk1:81/z']
		]) {
			expect(resolveUrl(from, to!)?.text, to).toBe(url);
		}
	});
});
