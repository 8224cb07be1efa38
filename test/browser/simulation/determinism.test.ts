// Replays each recording twice in Node and twice in Chromium, with the built worker. All four runs must have the same trace
// hash, events and terminal output.
import { createHash } from 'node:crypto';
import type { Page } from 'playwright';
import { beforeAll, describe, expect, it } from 'vitest';
import { withSizeMarks } from '../../../src/app/simulation/worker/create-world.ts';
import type { Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { LessonRunner } from '../../../src/core/lesson/run/runner.ts';
import { createRng } from '../../../src/core/sim/rng.ts';
import { isNoise, type TracedEvent } from '../../../src/core/sim/trace.ts';
import { readRecording, type Recording } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { commandLine } from '../../real/fuzz/command-lines.ts';
import { createStage, type StageEra } from '../../real/fuzz/stage.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { readLesson } from '../../../src/site/find-lessons.ts';
import { useSite } from '../support/site.ts';
import { guidedLessons } from '../../course/guided.ts';
import { byTier } from '../../support/tiers.ts';

const site = useSite();
const { files, course } = guidedLessons();
const lesson: Lesson = readLesson(
	files.find(({ id, language }) => id === 'pi-swarm-mode' && language === 'en')!,
	course
);

/** The results of one replay. */
interface Life {
	hash: string;
	events: number;
	/** SHA-256 over the JSON of every event that is not a heartbeat. */
	told: string;
	toldBytes: number;
	/** SHA-256 over what each terminal printed. */
	printed: string;
	printedBytes: number;
}

/** Records the lesson's solutions. Every other step is typed key by key, and the rest are run directly. */
function playLesson(): Recording {
	const play = new LessonPlay(lesson);
	for (const [index, step] of lesson.steps.entries()) {
		play.enter(index);
		const solution = step.solutions[0];
		if (!solution) continue;
		if (index % 2 === 0) play.attempt(solution);
		else {
			for (const action of solution.actions) {
				if (action.type !== 'command') {
					play.attempt({ actions: [action] });
					continue;
				}
				const { node, text } = action;
				const { world } = play;
				const ended = (): number =>
					world.view.commands.filter(({ machine, code }) => machine === node && code !== undefined).length;
				const before = ended();
				world.terminal(node).resize(100 + index, 24);
				// Type and correct a typo, because the line editor has to be deterministic too.
				for (const key of [...text.slice(0, 3), 'x', '\x7f', ...text.slice(3), '\r']) {
					world.terminal(node).input(key);
					world.sim.runUntil(world.sim.now + 37);
				}
				for (let i = 0; i < 600 && ended() === before; i++) world.sim.runUntil(world.sim.now + 100);
				expect(ended(), `${node}$ ${text}`).toBe(before + 1);
			}
		}
		expect(play.untilDone(), step.id).toBe(true);
	}
	return play.world.recording();
}

function sha(parts: readonly string[]): string {
	const hash = createHash('sha256');
	for (const part of parts) hash.update(part).update('\n');
	return hash.digest('hex');
}

function liveInNode(recording: Recording, followed: Lesson | undefined): Life {
	const world = new World(recording);
	// The lesson runner adds reached goals to the trace, so they affect the hash.
	const runner = followed && new LessonRunner(world.sim, followed, world.view);
	world.onStep((id) => runner?.follow(id));
	// Clone each event as `postMessage` does. A clone's JSON includes fields that the original's omits (see json-omitted.ts).
	const asPosted = (event: TracedEvent): string => JSON.stringify(structuredClone(event));
	const told: string[] = world.sim.trace.retained.map(asPosted);
	world.sim.trace.listen((event: TracedEvent) => {
		if (!isNoise(event)) told.push(asPosted(event));
	});
	const printed = new Map<string, string>();
	for (const { hostname: name } of world.machines)
		withSizeMarks(world, name).onOutput((text) => printed.set(name, (printed.get(name) ?? '') + text));
	world.sim.runUntil(recording.end);
	const prints = [...printed].sort(([a], [b]) => (a < b ? -1 : 1)).map(([name, text]) => `${name}\n${text}`);
	return {
		hash: world.sim.trace.hash(),
		events: told.length,
		told: sha(told),
		toldBytes: told.reduce((sum, text) => sum + text.length, 0),
		printed: sha(prints),
		printedBytes: prints.reduce((sum, text) => sum + text.length, 0)
	};
}

/** Replays a recording in the built worker, using the page's protocol (src/app/simulation/worker/protocol.ts). */
async function liveInChromium(
	page: Page,
	worker: string,
	recording: Recording,
	withLesson: Lesson | undefined
): Promise<Life> {
	const { hash, told, printed } = await page.evaluate(
		async ([url, what, given]) => {
			const worker = new Worker(url, { type: 'module' });
			const { port1, port2 } = new MessageChannel();
			const told: string[] = [];
			const printed = new Map<string, string>();
			type Output = { type: 'output'; machine: string; text: string };
			type Frame = { type: 'frame'; events: { type: string; noise?: boolean }[] };
			port1.onmessage = ({ data }: MessageEvent<Output | Frame | { type: 'stopped' }>) => {
				if (data.type === 'output') {
					printed.set(data.machine, (printed.get(data.machine) ?? '') + data.text);
					port1.postMessage({ type: 'ack', machine: data.machine, length: data.text.length });
				}
				if (data.type !== 'frame') return;
				for (const event of data.events) {
					// Skip the same events as `isNoise` in src/core/sim/trace.ts.
					if (event.type === 'life') continue;
					if (event.type === 'raft.timer' || event.type === 'net.recv' || (event.type === 'net.send' && event.noise))
						continue;
					told.push(JSON.stringify(event));
				}
			};
			// These messages follow Comlink's protocol: https://github.com/GoogleChromeLabs/comlink, src/protocol.ts
			let calls = 0;
			const send = (name: string, args: unknown[], transfer: Transferable[] = []): Promise<unknown> =>
				new Promise((resolve) => {
					const id = `call ${++calls}`;
					worker.addEventListener('message', function hear({ data }: MessageEvent<{ id: string; value: unknown }>) {
						if (data.id !== id) return;
						worker.removeEventListener('message', hear);
						resolve(data.value);
					});
					worker.postMessage(
						{ id, type: 'APPLY', path: [name], argumentList: args.map((value) => ({ type: 'RAW', value })) },
						transfer
					);
				});
			const call = (name: string, args: unknown[]): Promise<unknown> => send('call', [name, args]);
			await send('connect', [port2, 'lives of a recording'], [port2]);
			await call('start', [{ recording: what, ...(given && { lesson: given }), playing: false, speed: 1 }]);
			await call('pause', []);
			const hash = (await call('hash', [])) as string;
			// Pausing has flushed all events and output. The port keeps messages in order, so the pong arrives after them.
			await new Promise<void>((resolve) => {
				port1.addEventListener(
					'message',
					({ data }: MessageEvent<{ type: string }>) => data.type === 'pong' && resolve()
				);
				port1.postMessage({ type: 'ping' });
			});
			worker.terminate();
			return { hash, told, printed: [...printed] };
		},
		[worker, recording, withLesson] as const
	);
	const prints = printed.sort(([a], [b]) => (a < b ? -1 : 1)).map(([name, text]) => `${name}\n${text}`);
	return {
		hash,
		events: told.length,
		told: sha(told),
		toldBytes: told.reduce((sum, text) => sum + text.length, 0),
		printed: sha(prints),
		printedBytes: prints.reduce((sum, text) => sum + text.length, 0)
	};
}

/** Builds a recording of a three-manager swarm that mixes faults and typed commands. */
function sandboxRecording(): Recording {
	const machines = ['mgr1', 'mgr2', 'mgr3', 'wrk1', 'wrk2'].map((name, i) => ({
		name,
		role: name.startsWith('m') ? ('manager' as const) : ('worker' as const),
		host: i + 1
	}));
	return readRecording(
		JSON.stringify({
			version: 1,
			seed: 11,
			era: '28.2',
			cluster: { machines, formed: true, network: '10.0.0.' },
			lesson: '',
			inputs: [
				{
					t: 8000,
					type: 'key',
					machine: 'mgr2',
					data: 'docker service create --name web --replicas 5 -p 80:80 nginx:alpine\r'
				},
				{
					t: 20_000,
					type: 'run',
					machine: 'wrk1',
					command: 'for i in {1..7}; do curl -s mgr3 | grep title; done',
					n: 1
				},
				{ t: 25_000, type: 'fault', text: 'stop leader' },
				{ t: 40_000, type: 'key', machine: 'mgr3', data: 'docker node ls; docker service ps web\r' },
				{ t: 45_000, type: 'fault', text: 'partition mgr2 | mgr3 wrk1 wrk2' },
				{ t: 60_000, type: 'key', machine: 'mgr2', data: 'docker service scale web=9\r' },
				{ t: 75_000, type: 'fault', text: 'heal' },
				{ t: 76_000, type: 'fault', text: 'start mgr1' },
				{ t: 95_000, type: 'key', machine: 'mgr1', data: 'docker service update --image nginx:latest web\r' }
			],
			end: 160_000
		})
	);
}

/** Records random commands. Most need lazy modules, which the built worker then loads in the middle of a command. */
function randomCommands(era: StageEra): Recording {
	const seed = `built worker ${era}`;
	const { world } = createStage(seed, era);
	const rng = createRng(seed);
	// Include infinite recursion, which must fail the same way although a worker's stack is smaller than Node's.
	const deep = [
		'down() { if true; then for i in 1; do down; done; fi; }; down',
		"awk 'function f(n) { while (1) if (1) { return 1 + (2 * (3 + f(n))) } } BEGIN { f(1) }'"
	];
	for (const line of [...deep, ...Array.from({ length: byTier(60, 250) }, () => commandLine(rng, era))]) {
		// Skip commands that run for a long time, or that end the shell or the machine.
		if (/\b(while|until|yes|exit|exec|fault|poweroff|halt|shutdown|systemctl|leave)\b/.test(line)) continue;
		for (const keys of [`\x1b[200~${line}\x1b[201~\r`, '\x03']) {
			world.terminal('mgr1').input(keys);
			world.sim.runUntil(world.sim.now + 700);
		}
	}
	return world.recording();
}

describe('the same seed and inputs', () => {
	let page: Page;
	let worker = '';
	const pageOfItsOwn = async (): Promise<void> => {
		page = await site.open('#/sandbox');
		// The page starts a spare worker shortly after it shows the sandbox's settings.
		await expect.poll(() => page.workers().length).toBe(1);
		worker = page.workers()[0]!.url();
	};
	let recorded: Recording;
	beforeAll(() => {
		recorded = playLesson();
	});

	const RECORDINGS = [
		['a swarm under faults', sandboxRecording, undefined],
		['random commands', () => randomCommands('28.2'), undefined],
		['the whole Pi lesson', () => recorded, lesson],
		['random commands of 1.12', () => randomCommands('1.12.3'), undefined]
	] as const;

	it.each(RECORDINGS.slice(0, byTier(2, RECORDINGS.length)))(
		'%s: two runs in Node and two in Chromium are identical',
		async (name, make, given) => {
			await pageOfItsOwn();
			const recording = make();
			const lives: Life[] = [liveInNode(recording, given), liveInNode(recording, given)];
			for (let i = 0; i < 2; i++) lives.push(await liveInChromium(page, worker, recording, given));
			const first = lives[0]!;
			console.log(
				`${name}: ${recording.inputs.length} inputs, ${recording.end} virtual ms; ${lives.length} lives compared: hash ${first.hash}, ` +
					`${first.events} events (${first.toldBytes} bytes), ${first.printedBytes} bytes printed on terminals`
			);
			expect(first.events).toBeGreaterThan(100);
			expect(first.printedBytes).toBeGreaterThan(500);
			for (const life of lives.slice(1)) expect(life).toEqual(first);
		}
	);

	it('a different seed gives a different hash', () => {
		expect(liveInNode({ ...recorded, seed: recorded.seed + 1 }, lesson).hash).not.toBe(
			liveInNode(recorded, lesson).hash
		);
	});

	it('the language of the lesson changes nothing', () => {
		const chinese = readLesson(
			files.find(({ id, language }) => id === lesson.id && language === 'zh-CN')!,
			course
		);
		expect(liveInNode(recorded, chinese)).toEqual(liveInNode(recorded, lesson));
	});
});
