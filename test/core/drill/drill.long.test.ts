import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createWorld, replay } from '../../../src/cli/create-world.ts';
import { messageOf } from '../../../src/core/drill/output/describe.ts';
import { drill } from '../../../src/core/drill/drill.ts';
import { CannotDrill, emptySwarm, DEFAULT_DRILL_CLUSTER } from '../../../src/core/drill/input.ts';
import { CAUSES, finding, type Cause } from '../../../src/core/drill/report.ts';
import { numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { outcomeOf } from '../../../src/core/world/outcome.ts';
import { readRecording } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { drill as en } from '../../../src/languages/en/drill.ts';
import { drill as zh } from '../../../src/languages/zh-CN/drill.ts';
import { drilled, expected, found, orderOf, stackText } from './drilled.ts';

test("a run's recording reproduces its finding, and the same file gives the same report", () => {
	const text = stackText('data-left-behind.yaml');
	const report = drilled(text);
	expect(found(report)).toEqual(expected(text));
	expect(report.runs.map(({ type }) => type)).toEqual(['deploy', 'update', 'release', 'power', 'leader']);
	const { recording, from, findings } = report.runs[3]!;
	const world = new World(readRecording(JSON.stringify(recording)));
	world.sim.runUntil(recording.end);
	expect(outcomeOf(world.view)).toEqual(recording.outcome);
	const emptied = world.sim.trace.retained.filter((event) => event.type === 'volume.empty' && event.t > from);
	expect(emptied).toMatchObject([{ where: findings[0]!.node, left: { where: findings[0]!.detail } }]);
	expect(JSON.stringify(drilled(text))).toBe(JSON.stringify(report));
});

test('the drill reports its progress in small steps', () => {
	const seen = new Map<string, number>();
	for (const { test, total } of drill(orderOf(stackText('update-drops-requests.yaml'))))
		seen.set(`${test.type} of ${total}`, (seen.get(`${test.type} of ${total}`) ?? 0) + 1);
	expect([...seen.keys()]).toEqual(['deploy', 'update', 'release', 'power', 'leader'].map((type) => `${type} of 5`));
	expect(Math.min(...seen.values())).toBeGreaterThan(20);
});

test('a single point of failure is only a warning in a single-node swarm', () => {
	const swarm = emptySwarm('28.2', { ...DEFAULT_DRILL_CLUSTER, machines: numberedMachines(1, 0) });
	const report = drilled(stackText('update-drops-requests.repaired.yaml'), { swarm });
	expect(found(report)).toEqual(['1 warning single-point-of-failure']);
});

test.each(['\n', '\r\n'])(
	".env can use its own variables, and lines that aren't assignments are skipped: %j",
	(end) => {
		const lines = ['V=1.28', 'set -a', 'QUOTE="open', 'TAG=${V}-alpine'];
		const { runs } = drilled('services:\n  a:\n    image: nginx:${TAG}\n', { read: () => lines.join(end) }, 1);
		expect(JSON.stringify(runs)).toContain('env TAG=1.28-alpine docker stack deploy');
	}
);

test('losing the data of a Redis without a volume is only a warning', () => {
	const { runs } = drilled('services:\n  cache:\n    image: redis\n', {}, 2);
	expect(runs[1]!.findings).toMatchObject([{ service: 'cache', name: '/data', level: 'warning', line: 3 }]);
});

test.each([
	[1, 'stopsFirst', 8],
	[2, 'allAtOnce', 9]
])('an update that stops all of %i replicas is blamed on the right setting', (replicas, cause, line) => {
	const text = `services:
  web:
    image: nginx
    ports: ["80:80"]
    deploy:
      replicas: ${replicas}
      update_config:
        order: stop-first
        parallelism: 0
`;
	expect(drilled(text, {}, 2).runs[1]!.findings).toMatchObject([{ cause, line, level: 'error' }]);
});

test('variables come from the environment, then from .env, and are guessed as a last resort', () => {
	const text = 'services:\n  a:\n    image: ${IMAGE}:${TAG}\n    ports: ["${PORT:?}:80"]\n    hostname: ${NAME:-a}\n';
	const report = drilled(
		text,
		{
			variable: (name) => (name === 'IMAGE' ? 'nginx' : undefined),
			read: (path) => (path === '.env' ? 'IMAGE=httpd\nexport TAG="1.28" # stable\nUNUSED=secret\n' : undefined)
		},
		1
	);
	expect(report.assumptions).toMatchObject([
		{ guess: 'dotEnv', name: 'TAG' },
		{ guess: 'variable', name: 'PORT', detail: '8000' }
	]);
	const recorded = JSON.stringify(report.runs[0]!.recording);
	expect(recorded).toContain('env IMAGE=nginx TAG=1.28 PORT=8000 docker stack deploy');
	expect(recorded).not.toContain('UNUSED');
	expect(report.runs[0]!.visits.served).toBeGreaterThan(0);
});

test.for([
	['', '1 error invalid-file'],
	['services: {}\n', '1 error invalid-file'],
	['services: [a]\n', '1 error invalid-file'],
	['services:\n  a:\n', '2 error invalid-file a'],
	['services:\n  a:\n    image: nginx\n   ports: 1\n', '4 error invalid-file'],
	['services:\n  a:\n    image: nginx\n    replicas: 2\n', '4 error invalid-file a'],
	[
		'services:\n  a:\n    image: nginx\n    ports: ["80:80"]\n  b:\n    image: nginx\n    ports: ["80:80"]\n',
		'7 error never-starts b'
	]
])('%j is refused', ([text, what]) => {
	expect(found(drilled(text!))).toEqual([what]);
});

test('stacks beyond the limits are refused at once', () => {
	const many = Array.from({ length: 51 }, (_, i) => `  s${i}: {image: nginx}\n`).join('');
	expect(() => drilled(`services:\n${many}`)).toThrow(new CannotDrill('services'));
	expect(() => drilled('services:\n  a: {image: nginx, deploy: {replicas: 201}}')).toThrow(new CannotDrill('replicas'));
	expect(() => drilled('#'.repeat(200_001))).toThrow(new CannotDrill('characters'));
});

test('every finding has a message in both languages, and a step that teaches it', () => {
	const causes = Object.keys(CAUSES) as Cause[];
	console.log(`${causes.length} causes`);
	for (const cause of causes) {
		const one = finding(cause, 'error', 1, { service: 'web', node: 'wrk1', name: 'build', detail: 'network' });
		expect(messageOf(one, en)).toMatch(/^[\w`].*[.”]$/);
		expect(messageOf(one, zh)).toMatch(/\p{Script=Han}.*。$/u);
		const path = `lessons/${one.lesson.id}/en.md`;
		expect(existsSync(path), path).toBe(true);
		expect(readFileSync(path, 'utf8')).toMatch(new RegExp(`\\{#${one.lesson.step}\\b`));
	}
});

test("a drill on a simulated machine reads that machine's files, and takes just as long on replay", () => {
	const world = createWorld();
	const job = '{image: alpine, command: sh -c "exit $$CODE", env_file: job.env, deploy: {mode: replicated-job}}';
	world.run(`mkdir app; echo 'services: {job: ${job}}' > app/compose.yaml; echo CODE=0 > app/job.env`);
	expect(world.run('swarmlab drill app/compose.yaml')).toMatchObject({
		code: 0,
		stdout: expect.stringMatching(/^Your stack got through 1 of 1 test/)
	});
	const failed = world.run('echo CODE=3 > app/job.env; swarmlab drill app/compose.yaml');
	expect(failed.stdout).toContain('app/compose.yaml:1: error: `job` never started. It keeps exiting with code 3.');
	expect(failed.code).toBe(1);
	expect(world.run('swarmlab drill nosuch.yaml').code).toBe(2);
	expect(world.run('docker service ls -q').stdout).toBe('');
	expect(replay(world.recording()).hash()).toBe(world.hash());
});

// nginx exits with 0 when it's stopped, so Swarm calls its task complete.
test.for(['any', 'on-failure'])('blames the health check that has stopped a task, with restarts on %s', (condition) => {
	const text = `services:
  web:
    image: nginx:1.28-alpine
    healthcheck: { test: "wget -q --spider http://127.0.0.1:81/", interval: 2s }
    deploy: { restart_policy: { condition: ${condition} } }
`;
	const { findings } = drilled(text, {}, 1).runs[0]!;
	expect(findings).toMatchObject([{ cause: 'unhealthy', line: 4 }]);
	expect(findings[0]!.detail).toContain('refused');
});

test("doesn't claim that a constraint protects an anonymous volume", () => {
	const text =
		'services:\n  db:\n    image: redis\n    deploy: { placement: { constraints: [node.hostname == wrk1] } }\n';
	expect(drilled(text, {}, 4).runs[3]!.findings).toMatchObject([{ cause: 'nowhereElse', level: 'warning' }]);
});
