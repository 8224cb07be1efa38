/** Runs in a thread of its own, because the worker's code fills the global scope. */
import { setImmediate as otherTasks } from 'node:timers/promises';
import { Script } from 'node:vm';
import { parentPort, workerData } from 'node:worker_threads';
import type { Driver } from '../../app/worker/driver.ts';
import { globalName, LOADER, type Catalog } from '../../app/worker/files/catalog.ts';
import { Loader, type Code } from '../../app/worker/files/loader.ts';
import type { makersOf } from '../../app/worker/makers.ts';
import type { ToWorker } from '../../app/worker/protocol.ts';
import type { Makers, WorldFace } from '../../app/worker/world-face.ts';
import type { measure } from '../../core/lesson/experiment/measure.ts';
import type { Scenario, Stage } from './scenarios.ts';
import { typeLesson } from './type-lesson.ts';

export interface Rehearsal {
	/** The linked worker, without its start. */
	scripts: string[];
	counts: Catalog['counts'];
	/** The numbers of these definitions. */
	entries: { Driver: number; makersOf: number; measure: number };
	scenarios: readonly Scenario[];
}

/** For each stage of each scenario, the numbers of the definitions that were needed until its end. */
export type Needed = number[][][];

/** Virtual milliseconds that pass after each of a stage's keys, and at its end. */
const PAUSE_MS = 15_000;
/** It takes fewer frames that way. */
const SPEED = 50;

const { scripts, counts, entries, scenarios } = workerData as Rehearsal;
const compiled = scripts.map((script) => new Script(script));

/** Defines all globals anew, so that each value is made again. @returns has the numbers of what's used from now on */
function install(): Set<number> {
	const needed = new Set<number>();
	const nowhere = { now: () => {}, soon: () => Promise.resolve(), clock: () => 0 };
	const loader = new Loader({ names: [], counts, sources: [], needs: {} }, nowhere);
	let count = 0;
	function noted(code: Code): Code {
		const number = count++;
		let isNoted = false;
		return function (...args) {
			if (!isNoted) needed.add(number);
			isNoted = true;
			return code.apply(this, args);
		};
	}
	const add = loader.add.bind(loader);
	loader.add = (file, codes, gaps) => add(file, codes.map(noted), gaps);
	Reflect.set(globalThis, LOADER, loader);
	for (const script of compiled) script.runInThisContext();
	return needed;
}

/** Does what a page would, with a clock that jumps from one timer to the next. So each build has the same result. */
async function play({ start, keys, readingMs, measures = [] }: Stage): Promise<void> {
	const entry = (name: keyof typeof entries): unknown => Reflect.get(globalThis, globalName(entries[name]));
	const timers = new Set<{ at: number; run: () => void }>();
	let now = 0;
	const after = (ms: number, run: () => void): (() => void) => {
		const timer = { at: now + ms, run };
		timers.add(timer);
		return () => timers.delete(timer);
	};
	const send = (message: ToWorker): void => driver.receive(message);
	const makers = (entry('makersOf') as typeof makersOf)({ ...start, playing: true, speed: SPEED });
	let world: WorldFace | undefined;
	const load = (): Makers => ({
		...makers,
		world: (other) => {
			const made = makers.world(other);
			world ??= made;
			return made;
		}
	});
	const driver = new (entry('Driver') as typeof Driver)(load, {
		clock: () => now,
		after,
		post(message) {
			// The page works without the rest of it, only more slowly.
			if (message.type === 'stopped')
				console.warn(`The simulation of ${start.lesson?.id ?? 'a sandbox'} stopped: ${message.stopped.message}`);
			if (message.type !== 'output') return;
			after(0, () => send({ type: 'ack', machine: message.machine, length: message.text.length }));
		}
	});
	async function until(end: Promise<unknown>): Promise<void> {
		let isOver = false;
		const ended = end.finally(() => (isOver = true));
		for (await otherTasks(); !isOver; await otherTasks()) {
			const next = [...timers].reduce((a, b) => (b.at < a.at ? b : a));
			timers.delete(next);
			now = next.at;
			next.run();
		}
		await ended;
	}
	const pause = (ms = PAUSE_MS): Promise<void> => until(new Promise<void>((resolve) => after(ms / SPEED, resolve)));

	await until(driver.start({ ...start, playing: true, speed: SPEED }));
	if (start.lesson) driver.enterStep(start.step ?? 0);
	const machine = start.recording.cluster.machines[0]!.name;
	send({ type: 'resize', machine, columns: 100, rows: 20 });
	for (const text of keys) {
		send({ type: 'input', machine, text });
		await pause();
	}
	if (start.lesson && readingMs !== undefined)
		await typeLesson(start.lesson, readingMs, { driver, cluster: world!.view, pause });
	await pause();
	await until(driver.moment());
	driver.look({ at: 0, machines: [machine] });
	driver.lastAct();
	driver.snapshot();
	for (const run of measures) (entry('measure') as typeof measure)(...run);
}

const result: Needed = [];
for (const { stages } of scenarios) {
	const needed = install();
	const own: number[][] = [];
	for (const stage of stages) {
		await play(stage);
		own.push([...needed]);
	}
	result.push(own);
}
parentPort!.postMessage(result);
