import { describe, expect, test } from 'vitest';
import { createWorld, replay } from '../../../../src/cli/create-world.ts';
import { LessonPlay } from '../../../../src/cli/lessons/play.ts';
import { parseLesson } from '../../../../src/core/lesson/parse/parse.ts';
import type { SeenEvent } from '../../../../src/core/view/cluster.ts';
import { causeChain } from '../../../../src/core/view/diagnosis/cause-chain.ts';
import { explain } from '../../../../src/languages/narration/explain.ts';
import { readRecording } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { byTier } from '../../../support/tiers.ts';

type Cluster = ReturnType<typeof createWorld>;

/** A server that only starts listening after eight seconds. */
const SLOW = `nginx sh -c 'sleep 8; exec nginx -g "daemon off;"'`;
const HEALTH = "--health-cmd 'curl -f localhost' --health-interval 2s --health-start-period 30s";

function run(world: Cluster, ...commands: string[]): void {
	for (const command of commands) expect(world.run(command), command).toMatchObject({ code: 0 });
}

/** Returns the failed visits so far, each with the explanations of the events that led to it. */
function failuresOf(world: Cluster): { says: string; story: string[] }[] {
	const again = new World(readRecording(JSON.stringify(world.recording())));
	again.sim.runUntil(world.now);
	const events: SeenEvent[] = again.sim.trace.retained;
	const sentence = (seq: number): string =>
		explain(
			events.find((event) => event.seq === seq)!,
			'en'
		);
	return events
		.filter((event) => event.type === 'visit' && event.failure)
		.map((event) => {
			expect(event.cause).toBeGreaterThan(0);
			expect(explain(event, 'zh-CN')).toMatch(/^有访客访问.* 失败，因为 |^访客访问.* 返回了状态码/);
			return { says: sentence(event.seq), story: causeChain(events, event.seq).map(sentence) };
		});
}

describe('a rolling update of an image that starts slowly', () => {
	function update(seed: number, options: string): Cluster {
		const world = createWorld({ cluster: '1m2w', era: '29', seed });
		run(world, `docker service create -q --name web --replicas 3 -p 8080:80 ${options} ${SLOW}`);
		world.wait('10s');
		world.visitors(8080);
		world.wait('5s');
		expect(world.snapshot().visitors).toMatchObject({ on: true, failed: 0 });
		run(world, 'docker service update -q --force web');
		world.wait('20s');
		return world;
	}

	test.each(byTier([1], [1, 2, 3]))('loses requests without a health check, and none with one (seed %i)', (seed) => {
		const [without, checked] = [update(seed, ''), update(seed, HEALTH)];
		const [lossy, whole] = [without.snapshot().visitors, checked.snapshot().visitors];
		console.log(
			`without: ${lossy.failed} of ${lossy.failed + lossy.served} failed; with: ${whole.failed} of ${whole.served}`
		);
		expect(lossy).toMatchObject({ why: 'not listening', failing: false });
		expect(lossy.failed).toBeGreaterThan(10);
		expect(whole.served).toBeGreaterThan(100);
		expect(whole.failed).toBe(0);
		const failures = failuresOf(without);
		expect(failures).toHaveLength(lossy.failed);
		for (const { says, story } of failures) {
			expect(says).toMatch(/^A visitor's request to port 8080 failed because web\.\d wasn't listening on port 80$/);
			expect(story[0]).toContain('docker service update');
		}
	});
});

describe('a failed visit is traced to its cause', () => {
	const CONFIG = `server { listen 80; location / { resolver 127.0.0.11 valid=1s; set $to app; proxy_pass http://$to; } }`;

	/** Starts a swarm in which nginx on mgr1 proxies requests to whoami on wrk1. */
	function behindProxy(): Cluster {
		const world = createWorld({ cluster: '1m1w' });
		run(
			world,
			'docker network create -d overlay back',
			'docker service create -q --name app --network back --constraint node.hostname==wrk1 traefik/whoami',
			`echo '${CONFIG}' | docker config create front -`,
			'docker service create -q --name front --network back --constraint node.hostname==mgr1 -p mode=host,published=80,target=80 --config src=front,target=/etc/nginx/conf.d/default.conf nginx'
		);
		world.visitors('shop.test/cart', { every: '1s', timeout: '5s', expect: 'GET /cart' });
		world.wait('3500ms');
		expect(world.snapshot().visitors).toMatchObject({ served: 4, failed: 0 });
		return world;
	}

	test.each([
		['fault power off wrk1', /wrk1 couldn't be reached|app had no running task/, /power off wrk1/],
		['fault block mgr1 4789', /the firewall on mgr1 \(INPUT\) drops port 4789\/udp/, /block mgr1 4789/],
		['docker service scale -d app=0', /app had no running task/, /service scale/],
		['docker service rm app', /app had no running task|app\.1 had stopped/, /service rm app/],
		['docker service rm front', /port 80 was closed on mgr1/, /service rm front/],
		[
			'docker service update -d --args "--port 81" app',
			/app\.1 wasn't listening on port 80|app had no running/,
			/service update/
		],
		[
			'docker service update -d --network-rm back app',
			/front\.1 and app had no user-defined network in common|app had no running/,
			/service update/
		],
		[
			'docker service update -d --image httpd app',
			/app\.1 answered .* with status 404|app had no running/,
			/service update/
		]
	])('%s', (command, says, cause) => {
		const world = behindProxy();
		run(world, command);
		world.wait('40s');
		const failures = failuresOf(world);
		console.log(`${failures.length} failures: ${[...new Set(failures.map((one) => one.says))].join('; ')}`);
		expect(failures.length).toBeGreaterThan(20);
		for (const failure of failures) {
			expect(failure.says).toMatch(says);
			expect(failure.story[0]).toMatch(cause);
		}
		const { visitors, time, requests } = world.snapshot();
		expect(visitors.failing).toBe(true);
		expect(time - visitors.since).toBeGreaterThan(30);
		expect(requests).toEqual([]);
	});

	test('a page without the expected text', () => {
		const world = createWorld();
		run(world, 'docker service create -q --name web -p 80:80 nginx');
		world.visitors('/', { expect: 'My blog' });
		world.wait('1s');
		expect(world.run('visitors').stdout).toBe(
			'/: 0 served, 2 failed, failing for 1s\n  last failure, 0s ago: the page from web.1 didn\'t contain "My blog"\n'
		);
	});
});

test("visitors replay identically, and successful visits aren't retained in the trace", () => {
	const world = createWorld({ cluster: '1m1w' });
	run(world, 'docker service create -q --name web --replicas 2 -p 8080:80 traefik/whoami');
	world.visitors('localhost:8080');
	world.wait('2m');
	world.visitors('off');
	world.wait('10s');
	expect(world.snapshot().visitors).toMatchObject({ on: false, served: 240, failed: 0 });
	expect(replay(world.recording()).hash()).toBe(world.hash());
	const again = new World(readRecording(JSON.stringify(world.recording())));
	again.sim.runUntil(world.now);
	expect(again.sim.trace.retained.filter(({ type }) => type === 'visit' || type === 'ingress.request')).toHaveLength(1);
});

test.each([
	['visitors ftp://a', 'name a port, a host or a path'],
	['visitors 99999', 'name a port, a host or a path'],
	['visitors 80 --every 1ms', '--every takes a time from 100ms to 1h'],
	['visitors 80 --timeout soon', '--timeout takes a time from 100ms to 2m'],
	['visitors 80 --expect', '--expect needs a value'],
	['visitors 80 -n 3', 'unknown option -n'],
	['visitors off 80', 'nobody is visiting 80'],
	['for port in $(seq 11); do visitors $port; done', 'up to 10 sites']
])('%s is refused', (command, says) => {
	expect(createWorld().run(command)).toMatchObject({ code: 1, stderr: expect.stringContaining(`visitors: ${says}`) });
});

test('capitals in the expected text only matter without --ignore-case', () => {
	const world = createWorld();
	run(world, 'docker service create --name web -p 80:80 -p 81:80 nginx');
	run(world, 'visitors 80 --expect WELCOME', 'visitors 81 --ignore-case --expect WELCOME', 'sleep 3');
	expect(world.run('visitors').stdout).toMatch(/^80: 0 served[^]*^81: [1-9]\d* served, 0 failed/m);
});

describe('in a lesson', () => {
	const lessonWith = (words: string): ReturnType<typeof parseLesson> => {
		const step = [
			'## A {#a}',
			`~~~visitors\n${words}\n~~~`,
			'~~~console\nmgr1$ docker service create -d -p 80:80 nginx\n~~~',
			'~~~check\ngoal: A\nthat: visitors.failed > 0 && !visitors.failing\n~~~'
		].join('\n');
		const settings = 'format: 1\ntitle: A\nsummary: B\nsource: none\ncluster: { managers: 1 }';
		return parseLesson(`---\n${settings}\n---\n${step.replaceAll('~', '`')}`, 'a', 'en', 'a/en.md', { chapter: '' });
	};

	test('visitors start when the step begins, and a goal waits for the end of the outage', () => {
		const play = new LessonPlay(lessonWith('blog.test --expect "Welcome to nginx"'));
		play.enter(0);
		play.attempt(play.runner.step.solutions[0]!);
		expect(play.runner.state.steps[0]!.done).toBe(false);
		expect(play.untilDone()).toBe(true);
		expect(play.world.view.visitors.get('blog.test')!.tally.served).toBe(10);
		expect(play.copy().world.sim.trace.hash()).toBe(play.world.sim.trace.hash());
	});

	test('an error has its line number', () => {
		expect(() => lessonWith('80\n81 --often')).toThrow(/a\/en\.md:11: unknown option --often\. Allowed: --every/);
	});
});
