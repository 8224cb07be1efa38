// Tests what the worker tells the page while slow motion holds time, and that holding it changes nothing else.
import { describe, expect, it } from 'vitest';
import { BUDGET_MS } from '../../../../src/app/simulation/worker/slow-motion.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { createRng } from '../../../../src/core/sim/rng.ts';
import { ClusterView } from '../../../../src/core/view/cluster.ts';
import type { Beat } from '../../../../src/core/view/slow-motion.ts';
import { lessonRecording } from '../../../../src/core/lesson/run/lesson-recording.ts';
import type { Lesson } from '../../../../src/core/lesson/lesson-types.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION, type Recording } from '../../../../src/core/world/recording.ts';
import { COURSE, courseLesson } from '../../../course/course.ts';
import { Desk } from './desk.ts';

const CREATE = 'docker service create -q --name web -p 8080:80 --replicas 3 traefik/whoami\r';
const curls = (count: number, address = 'wrk1:8080'): string =>
	`for i in $(seq ${count}); do curl -s ${address} | head -1; done; echo "over"-$?\r`;

/** What the page knew when a beat began. */
interface Seen {
	beat: Beat;
	leader: string | undefined;
	answers: number;
}

/** Stands in for the page: it follows the frames, and ends each beat after its time. */
class Page extends Desk {
	readonly seen: Seen[] = [];
	private readonly view = new ClusterView();
	private read = 0;
	private endsAt = 0;

	async open(managers: number, seed = 1, lesson?: Lesson): Promise<this> {
		const cluster = { machines: numberedMachines(managers, 2), formed: true, network: DEFAULT_NETWORK };
		const recording: Recording = lesson
			? lessonRecording(lesson)
			: { version: RECORDING_VERSION, seed, era: '29', cluster, lesson: '', inputs: [], end: 0 };
		await this.answer(this.driver.start({ recording, playing: true, speed: 1, ...(lesson && { lesson }) }));
		this.type('mgr1', CREATE);
		this.watch(20_000);
		this.driver.setSlowMotion(['election', 'change', 'request']);
		return this;
	}

	get answers(): number {
		return this.output('mgr1').split('Hostname:').length - 1;
	}

	/** The beats so far, in a few words each. */
	get story(): string[] {
		return this.seen.map(({ beat }) => `${beat.topic} ${beat.is}`);
	}

	get heldMs(): number {
		return this.seen.reduce((sum, { beat }) => sum + beat.ms, 0);
	}

	watch(ms: number): void {
		for (const end = this.now + ms; this.now < end; this.pass(10)) {
			for (const message of this.posted.slice(this.read)) {
				if (message.type === 'output')
					this.driver.receive({ type: 'ack', machine: message.machine, length: message.text.length });
				if (message.type === 'frame') for (const event of message.events) this.view.apply(event);
			}
			this.read = this.posted.length;
			const { beat } = this.status;
			if (!beat) continue;
			if (beat.id !== this.seen.at(-1)?.beat.id) {
				this.seen.push({ beat, leader: this.view.leader()?.machine, answers: this.answers });
				this.endsAt = this.now + beat.ms;
			} else if (this.now >= this.endsAt) this.driver.endBeat(beat.id, 'played');
		}
	}

	get leader(): string | undefined {
		return this.view.leader()?.machine;
	}
}

describe('an election', () => {
	it.each([
		[3, ['timeout', 'ask', 'answer']],
		[5, ['timeout', 'ask', 'answer', 'answer']]
	])('among %i managers has no winner until its votes have come back', async (managers, beats) => {
		const page = await new Page().open(managers);
		await page.driver.fault('power off leader');
		page.watch(30_000);
		expect(page.story).toEqual(beats.map((is) => `election ${is}`));
		expect(page.seen.map(({ leader }) => leader)).toEqual(beats.map(() => undefined));
		expect(page.seen[0]!.beat).toMatchObject({ machine: page.leader });
	});

	it('is only held once for a manager without a quorum', async () => {
		const page = await new Page().open(3);
		for (const machine of ['mgr1', 'mgr2']) await page.driver.fault(`power off ${machine}`);
		page.watch(120_000);
		expect(page.story).toEqual(['election timeout', 'election ask']);
	});

	it('ends a skipped wait', async () => {
		const page = await new Page().open(3);
		await page.driver.fault('power off leader');
		for (let skips = 0; skips < 5 && !page.status.beat; skips++) await page.answer(page.driver.skipWait());
		expect(page.status.beat).toMatchObject({ is: 'timeout' });
	});
});

it("a command's first change waits for its majority, and its output for the change", async () => {
	const page = await new Page().open(3);
	page.type('mgr1', 'docker service scale -d web=4; docker service scale -d web=5\r');
	page.watch(1500);
	expect(page.story).toEqual(['change ask', 'change answer']);
	expect(page.output('mgr1')).not.toContain('scaled to');
	page.watch(3000);
	expect(page.seen).toHaveLength(2);
	expect(page.output('mgr1')).toContain('web scaled to 5');
});

describe('requests', () => {
	it('travel one by one, ever faster, and each prints its answer when it returns', async () => {
		const page = await new Page().open(1);
		page.type('mgr1', curls(6));
		page.watch(BUDGET_MS.action + 300);
		expect(page.seen.map(({ answers }) => answers)).toEqual([0, 1, 2, 3, 4, 5]);
		const times = page.seen.map(({ beat }) => beat.ms);
		expect(times).toEqual(times.toSorted((a, b) => b - a));
		expect(times[5]).toBeLessThan(times[0]! / 2);
		expect(page.output('mgr1')).toContain('over-0');
	});

	it('print nothing on their way, also without a pipe', async () => {
		const page = await new Page().open(1);
		page.type('mgr1', 'curl wrk1:8080; curl 127.0.0.1:8080; wget -qO- mgr1:8080\r');
		page.watch(BUDGET_MS.action);
		expect([page.seen.map(({ answers }) => answers), page.answers]).toEqual([[0, 1, 2], 3]);
	});

	it("don't travel again after they've hung", async () => {
		const page = await new Page().open(1);
		await page.driver.fault('partition wrk1 | mgr1 wrk2');
		page.type('mgr1', 'curl -m 2 wrk1:8080\r');
		page.watch(3000);
		expect(page.output('mgr1')).toContain('(28)');
		expect(page.story).toEqual([]);
	});

	it("only reach the Browser when they've returned", async () => {
		const page = await new Page().open(1);
		let isShown = false;
		void page.driver.browse({ url: 'http://wrk1:8080/', method: 'GET', body: '' }).then(() => (isShown = true));
		await Promise.resolve();
		page.watch(500);
		await page.answer(Promise.resolve());
		expect([page.story, isShown]).toEqual([['request trip'], false]);
		page.watch(2000);
		await page.answer(Promise.resolve());
		expect(isShown).toBe(true);
	});

	it("aren't held for visitors, or above normal speed", async () => {
		const page = await new Page().open(1);
		page.type('mgr1', 'visitors 8080\r');
		page.watch(5000);
		page.driver.setSpeed(2);
		page.type('mgr1', curls(2));
		page.watch(1000);
		expect([page.story, page.answers]).toEqual([[], 2]);
	});

	it('cost a command five seconds at most, even if the page never ends a beat', async () => {
		const page = await new Page().open(1);
		page.type('mgr1', curls(20));
		page.pass(BUDGET_MS.action + 1000);
		expect(page.answers).toBe(20);
	});

	it('cost a lesson half a minute at most', async () => {
		const lesson = courseLesson(COURSE.files.find(({ id, language }) => id === 'swarm-replicas' && language === 'en')!);
		const page = await new Page().open(1, 1, lesson);
		for (let i = 0; i < 10; i++) {
			page.type('mgr1', curls(10));
			page.watch(6000);
		}
		expect(page.answers).toBe(100);
		expect(page.heldMs).toBeGreaterThan(BUDGET_MS.lesson - 2000);
		expect(page.heldMs).toBeLessThanOrEqual(BUDGET_MS.lesson);
	});

	it('go on when a terminal is resized, which takes effect afterwards', async () => {
		const page = await new Page().open(1);
		page.type('mgr1', `${curls(3).trimEnd()}; sleep 1; echo "columns"-$COLUMNS\r`);
		page.watch(700);
		page.driver.receive({ type: 'resize', machine: 'mgr1', columns: 61, rows: 20 });
		page.watch(BUDGET_MS.action);
		expect(page.seen).toHaveLength(3);
		expect(page.output('mgr1')).toContain('columns-61');
	});

	it('catch up at a key, which then reaches the next prompt', async () => {
		const page = await new Page().open(1);
		page.type('mgr1', curls(6));
		page.watch(700);
		page.type('mgr1', 'x');
		page.watch(100);
		expect([page.seen.length, page.answers]).toEqual([1, 6]);
		expect(page.output('mgr1')).toMatch(/over-0\r\n[^\n]*\$\S* x$/);
	});
});

it('a recording replays to the same hash, wherever slow motion was interrupted', async () => {
	const seeds = process.env['SEED'] ? [Number(process.env['SEED'])] : [1, 2, 3, 4, 5, 6];
	let interrupted = 0;
	for (const seed of seeds) {
		const rng = createRng(seed);
		const pick = <T>(choices: readonly T[]): T => choices[rng.int(choices.length)]!;
		const page = await new Page().open(pick([3, 5]), seed);
		const { driver } = page;
		const actions = [
			() => page.type('wrk2', curls(4, pick(['wrk1:8080', '127.0.0.1:8080', 'mgr1:81']))),
			() => page.type('mgr2', `docker service scale -d web=${1 + rng.int(6)}\r`),
			() => void driver.fault('repair').then(() => driver.fault('stop leader'))
		];
		const interruptions = [
			() => page.type('wrk2', pick(['a', '\x03', '\r'])),
			() => driver.receive({ type: 'resize', machine: 'wrk2', columns: 60 + rng.int(40), rows: 20 }),
			() => (driver.pause(), driver.play()),
			() => (driver.stepEvent(), driver.play()),
			() => void driver.run('wrk1', 'true'),
			() => void driver.hash(),
			() => driver.endBeat(page.status.beat?.id ?? 0, 'skipped')
		];
		for (let round = 0; round < 12; round++) {
			page.type('wrk2', '\x03');
			pick(actions)();
			await page.answer(Promise.resolve());
			for (let waited = 0; waited < 25_000 && !page.status.beat; waited += 100) page.watch(100);
			page.watch(rng.int(1500));
			if (page.status.beat) interrupted++;
			pick(interruptions)();
			await page.answer(Promise.resolve());
		}
		const { recording, hash } = await page.answer(driver.moment());
		const replay = new World(recording);
		replay.sim.runUntil(recording.end);
		expect(replay.sim.trace.hash(), `seed ${seed}`).toBe(hash);
	}
	console.log(`${interrupted} beats interrupted`);
	expect(interrupted).toBeGreaterThan(4 * seeds.length);
});
