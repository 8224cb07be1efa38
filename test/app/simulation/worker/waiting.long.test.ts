import { describe, expect, it } from 'vitest';
import { Driver } from '../../../../src/app/simulation/worker/driver.ts';
import { loadWorldFactory } from '../../../../src/app/simulation/worker/world-factory.ts';
import type { Status } from '../../../../src/app/simulation/worker/protocol.ts';
import { WaitSkip } from '../../../../src/app/simulation/worker/waiting.ts';
import { waitsIn } from '../../../../src/core/lesson/guide/waits.ts';
import { lessonRecording } from '../../../../src/core/lesson/run/lesson-recording.ts';
import { numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import type { Recording } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { guidedLessons } from '../../../course/guided.ts';
import { courseLesson } from '../../../course/course.ts';

const recording: Recording = {
	version: 1,
	seed: 7,
	era: '28.2',
	cluster: { machines: numberedMachines(3, 1), formed: true, network: '10.0.0.' },
	lesson: '',
	inputs: [],
	end: 0
};

const pass = ({ sim }: World, seconds: number): void => void sim.runUntil(sim.now + seconds * 1000);

/** Creates a world, injects `faults`, and types `line` on mgr1. */
function typed(line: string, ...faults: string[]): World {
	const world = new World(recording);
	pass(world, 1);
	for (const fault of faults) world.fault(fault);
	world.terminal('mgr1').input(`${line}\r`);
	return world;
}

describe('a command that hangs', () => {
	const create = 'docker service create --name web';
	it.each([
		[`${create} ngnix`, [], { kind: 'image', service: 'web', image: 'ngnix:latest' }],
		['docker service create nginx:nope', [], { kind: 'image', image: 'nginx:nope' }],
		[`${create} nginx`, ['registry off'], { kind: 'registry' }],
		[`${create} --constraint node.labels.ssd==1 nginx`, [], { kind: 'placement', error: /constraints/ }],
		[`${create} --reserve-memory 900G nginx`, [], { kind: 'placement', error: /resources/ }],
		[`${create} alpine false`, [], { kind: 'failing', error: 'task: non-zero exit (1)' }],
		[`${create} alpine`, [], { kind: 'ending' }],
		[`${create} nginx`, ['power off mgr2', 'power off mgr3'], { kind: 'leader' }],
		[`${create} -d nginx; docker service logs -f web`, [], { kind: 'endless' }],
		['ping mgr2', [], { kind: 'endless' }],
		['watch docker node ls', [], { kind: 'endless' }],
		['while true; do date; sleep 1; done', [], { kind: 'endless' }],
		['ssh mgr2 journalctl -fu docker', [], { kind: 'endless', program: 'ssh' }],
		['docker run --init alpine ping mgr2', [], { kind: 'endless', program: 'docker run' }],
		['cd /tmp && docker events | grep x', [], { kind: 'endless', program: 'docker events' }],
		[`echo 'ping mgr2' > a.sh; sh a.sh`, [], { kind: 'endless', program: 'ping' }],
		[`echo '${create} ngnix' > a.sh; sh a.sh`, [], { kind: 'image', service: 'web' }],
		[`${create} ngnix; echo ping`, [], { kind: 'image', service: 'web' }],
		[
			`echo 'services: {web: {image: nginx}}' > compose.yaml; docker compose -f compose.yaml up`,
			[],
			{ kind: 'attached', program: 'docker compose up' }
		],
		['date; cat', [], { kind: 'input', program: 'cat' }],
		['docker run nginx', [], { kind: 'attached' }],
		['docker secret create key -', [], { kind: 'input' }],
		['cat', [], { kind: 'input' }]
	])('%s %j is explained, for as long as it runs, and Ctrl-C ends it', (line, faults, hang) => {
		const world = typed(line, ...faults);
		pass(world, hang.kind === 'leader' ? 4 : hang.kind === 'registry' ? 25 : 15);
		for (let seconds = 0; seconds < (hang.kind === 'leader' ? 5 : 40); seconds++) {
			const { error, ...rest } = { error: undefined, ...hang };
			const found = waitsIn(world).hangs['mgr1'];
			expect(found, `${seconds} s later`).toMatchObject(rest);
			if (error) expect((found as { error: string }).error).toMatch(error);
			pass(world, 1);
		}
		world.terminal('mgr1').input('\x03');
		pass(world, 1);
		// Send Ctrl-D as the page does, because Docker only handles Ctrl-C once its input has ended.
		if (world.terminal('mgr1').isRead()) world.terminal('mgr1').input('\x04');
		pass(world, 1);
		expect(waitsIn(world).hangs).toEqual({});
	});

	it.each([
		`${create} --replicas 6 nginx`,
		'ping -c 8 mgr2',
		'sleep 40',
		'docker run -it alpine sh',
		'nano a.txt',
		'docker service create -d --name ping alpine ping mgr2; docker service scale ping=5',
		'timeout 20 ping mgr2',
		'bash',
		'sudo -i',
		'ping mgr2 > /dev/null & sleep 20',
		'while true; do sleep 20; break; done',
		`printf 'sle%s 40' ep > a.sh; sh a.sh`
	])("%s isn't reported as hanging", (line) => {
		const world = typed(line);
		for (let seconds = 0; seconds < 45; seconds++) {
			pass(world, 1);
			expect(waitsIn(world).hangs).toEqual({});
		}
	});
});

describe('a wait', () => {
	it('lasts until the swarm has recovered from a fault, and never starts in an idle swarm', () => {
		const world = typed('docker service create --name web --replicas 4 nginx');
		const after = (seconds: number): boolean => (pass(world, seconds), waitsIn(world).isUnderWay);
		expect([after(2), after(60)]).toEqual([true, false]);
		for (const fault of ['power off wrk1', 'power off leader', 'partition mgr1 | mgr2 | mgr3']) {
			world.fault(fault);
			expect([after(0.5), after(120)], fault).toEqual([true, false]);
		}
	});

	it("isn't offered for tasks that will never start", () => {
		const world = typed('docker service create --name web ngnix');
		pass(world, 10);
		expect(waitsIn(world).isUnderWay).toBe(false);
	});

	const web = 'docker service create --name web';
	it.each([
		[
			'an update that no node can take',
			`${web} nginx`,
			'docker service update -d --constraint-add node.role==workers web',
			30,
			false
		],
		[
			'a task that takes long to stop',
			`${web} --stop-grace-period 1m alpine sleep 1d`,
			'docker service scale -d web=0',
			20,
			true
		],
		[
			'an image that has just been provided',
			`docker pull nginx; ${web} -d --replicas 9 mine`,
			'docker tag nginx mine',
			1,
			true
		]
	])('knows whether waiting helps with %s', (_, before, line, seconds, helps) => {
		const world = typed(before);
		pass(world, 90);
		expect(waitsIn(world).isUnderWay).toBe(false);
		world.terminal('mgr1').input(`${line}\r`);
		pass(world, seconds);
		expect(waitsIn(world).isUnderWay).toBe(helps);
	});

	it("isn't ended by another retry of a nonexistent image", () => {
		const world = typed('docker service create -d --name web ngnix');
		pass(world, 20);
		const skip = new WaitSkip(world, undefined);
		const { now } = world.sim;
		while (!skip.isOver()) pass(world, 0.5);
		expect(world.sim.now - now).toBeGreaterThan(60_000);
	});

	it('is skipped in a few steps, up to the goal, and the run is the same as without skipping', async () => {
		const { files } = guidedLessons();
		const file = files.find(({ id, language }) => id === 'deep-dive-managers' && language === 'en')!;
		const lesson = courseLesson(file);
		const step = lesson.steps.findIndex(({ id }) => id === 'heal');
		let status: Status | undefined;
		let doneAt: number | undefined;
		const driver = new Driver(loadWorldFactory, {
			clock: () => 0,
			after: (_, run) => {
				const timer = setTimeout(run);
				return () => clearTimeout(timer);
			},
			post(message) {
				if (message.type === 'output') driver.receive({ ...message, type: 'ack', length: message.text.length });
				if (message.type !== 'frame') return;
				status = message.status;
				doneAt ??= message.lesson?.steps[step]?.checks.at(-1)?.at;
			}
		});
		await driver.start({ recording: lessonRecording(lesson), lesson, step, playing: false, speed: 1 });
		await driver.fault('heal');
		const healedAt = driver.recording().end;
		let skips = 0;
		for (; doneAt === undefined && skips < 20; skips++) await driver.skipWait();
		console.log(`${skips} skips for ${(doneAt! - healedAt) / 1000} s`);
		expect(skips).toBeLessThanOrEqual(6);
		expect(status!.now - doneAt!).toBeLessThanOrEqual(50);
		expect(status!.playing).toBe(false);

		const skipped = await driver.moment();
		await driver.start({ recording: skipped.recording, lesson, playing: false, speed: 1 });
		expect((await driver.moment()).hash).toBe(skipped.hash);
	});
});
