import type { World } from '../../../src/core/world/world.ts';
import { linesOf } from './recording-files.ts';

/** The states of one task, each with the second in which it was seen (since the scenario began). */
interface Sequence {
	states: { state: string; t: number }[];
}

/** One case of a recording: the tasks' states while the case was running. */
interface Case {
	name: string;
	from: number;
	to: number;
	tasks: Map<string, Sequence>;
}

interface SequenceResult {
	cases: number;
	sequences: number;
	equal: number;
	/** Our durations by `from → to`, and how many of them are in the recorded range. */
	timings: Map<string, { real: [number, number]; count: number; within: number }>;
	/** By case: recorded sequences that none of our tasks went through (-), and our remaining ones (+). */
	differences: { name: string; missing: number; difference: string; otherSeed?: number }[];
}

/** States in which a task stays. The others are so short that polling every 50–150 ms misses some of them. */
const LASTING = ['running', 'complete', 'shutdown', 'failed', 'rejected'];
/**
 * The dispatcher only writes the latest state of each task, every 100 ms. Which of these states
 * become visible depends on the timing, both in the recording and here.
 */
const BATCHED = ['accepted', 'preparing', 'ready', 'starting'];
/** Seconds at the end of a case in which polling may have missed changes. */
const POLL_S = 1.5;
/** The time between two polls, plus the response time of the busy recorded machine. */
const BLUR_S = 0.3;

/** The recorded state changes, by case. */
export function recordedCases(directory: string, file: string, from: number, to: number): Case[] {
	const cases: Case[] = [];
	for (const text of linesOf(file, directory)) {
		if (!text.includes('"case: ') && !text.includes('"task:') && !text.includes('"watch-end"')) continue;
		const line = JSON.parse(text) as {
			seq: number;
			t: number;
			kind?: string;
			what?: string;
			of?: string;
			state?: string;
		};
		if (line.seq < from || line.seq > to) continue;
		const current = cases.at(-1);
		// Polling continued until `watch-end`, whether anything changed or not.
		if (current && line.what === 'watch-end') current.to = Math.max(current.to, line.t);
		if (line.kind === 'event') {
			if (line.what?.startsWith('case: ')) cases.push({ name: line.what, from: line.t, to: line.t, tasks: new Map() });
		} else if (current && line.what === 'change' && line.of?.startsWith('task:') && line.state !== undefined) {
			note(current.tasks, line.of, line.state, line.t);
			current.to = Math.max(current.to, line.t);
		}
	}
	return cases;
}

/** Records the tasks of a world. The returned function gives their states between two moments (virtual ms). */
export function watchTasks(world: World): (fromMs: number, toMs: number) => Map<string, Sequence> {
	const seen: { id: string; state: string; at: number }[] = [];
	world.sim.trace.listen((event) => {
		if (event.type === 'task.state' && event.task.serviceId !== '')
			seen.push({ id: event.task.id, state: event.task.state, at: world.sim.now });
	});
	return (fromMs, toMs) => {
		const tasks = new Map<string, Sequence>();
		const before = new Map<string, string>();
		for (const { id, state, at } of seen) {
			if (at < fromMs) before.set(id, state);
			else if (at <= toMs) {
				const known = before.get(id);
				if (known !== undefined && !tasks.has(id)) note(tasks, id, known, fromMs / 1000);
				note(tasks, id, state, at / 1000);
			}
		}
		return tasks;
	};
}

function note(tasks: Map<string, Sequence>, id: string, state: string, t: number): void {
	const sequence = tasks.get(id) ?? { states: [] };
	tasks.set(id, sequence);
	if (sequence.states.at(-1)?.state !== state) sequence.states.push({ state, t });
}

/** Matches our tasks with the recorded ones, and compares how long they took. */
export function compareSequences(
	cases: readonly Case[],
	ours: (fromMs: number, toMs: number) => Map<string, Sequence>,
	startMs: number
): SequenceResult {
	const result: SequenceResult = { cases: 0, sequences: 0, equal: 0, timings: new Map(), differences: [] };
	const ranges = new Map<string, [number, number]>();
	const durations: [string, number][] = [];
	for (const { name, from, to, tasks } of cases) {
		const real = moving(tasks);
		if (real.length === 0) continue;
		const endMs = startMs + to * 1000;
		const left = moving(ours(startMs + from * 1000, endMs));
		result.cases++;
		const pairs = paired(real, left, (sequence, mine) => isSame(sequence, mine, endMs / 1000));
		// A task whose last change was right at the start of the case may have changed slightly earlier here.
		const just = real.filter((sequence) => !has(pairs, sequence) && sequence.states.at(-1)!.t < from + BLUR_S);
		if (just.length > 0) {
			const earlier = moving(ours(startMs + (from - BLUR_S) * 1000, endMs));
			for (const [mine, sequence] of paired(just, earlier, (a, b) => isSame(a, b, endMs / 1000)))
				pairs.set(mine, sequence);
		}
		result.sequences += real.length;
		result.equal += pairs.size;
		for (const sequence of real) for (const [key, seconds] of lasting(sequence)) widen(ranges, key, seconds);
		for (const mine of pairs.keys()) durations.push(...lasting(mine));
		const met = new Set(pairs.values());
		if (met.size < real.length) {
			const missing = real.filter((sequence) => !met.has(sequence)).map((sequence) => `- ${statesOf(sequence)}`);
			const more = left.filter((mine) => !pairs.has(mine)).map((mine) => `+ ${statesOf(mine)}`);
			result.differences.push({ name, missing: missing.length, difference: [...missing, ...more].join('\n') });
		}
	}
	for (const [key, seconds] of durations) {
		const real = ranges.get(key);
		if (!real) continue;
		const row = result.timings.get(key) ?? { real, count: 0, within: 0 };
		result.timings.set(key, row);
		row.count++;
		if (seconds >= real[0] - BLUR_S && seconds <= real[1] + BLUR_S) row.within++;
	}
	return result;
}

const has = (pairs: Map<Sequence, Sequence>, real: Sequence): boolean => [...pairs.values()].includes(real);

/** Pairs as many of our tasks as possible with an equal recorded one (a maximum bipartite matching). */
function paired(
	real: readonly Sequence[],
	ours: readonly Sequence[],
	same: (real: Sequence, mine: Sequence) => boolean
): Map<Sequence, Sequence> {
	const pairs = new Map<Sequence, Sequence>();
	const place = (sequence: Sequence, tried: Set<Sequence>): boolean =>
		ours.some((mine) => {
			if (tried.has(mine) || !same(sequence, mine)) return false;
			tried.add(mine);
			const other = pairs.get(mine);
			if (other !== undefined && !place(other, tried)) return false;
			pairs.set(mine, sequence);
			return true;
		});
	for (const sequence of real) place(sequence, new Set());
	return pairs;
}

/** For each case that differs, notes another seed with which it went as recorded. */
export function provenByOthers(result: SequenceResult, others: ReadonlyMap<number, SequenceResult>): SequenceResult {
	const differences = result.differences.map((one) => {
		const found = [...others].find(([, other]) => other.differences.every(({ name }) => name !== one.name));
		return found ? { ...one, otherSeed: found[0] } : one;
	});
	return { ...result, differences };
}

function statesOf({ states }: Sequence): string {
	return states.map(({ state }) => state).join(' ');
}

/** The tasks whose state changed. */
function moving(tasks: Map<string, Sequence>): Sequence[] {
	return [...tasks.values()].filter(({ states }) => states.length > 1);
}

/** Whether all recorded states appear in the same order, without additional lasting states. */
function isSame(real: Sequence, mine: Sequence, end: number): boolean {
	const wanted = real.states.filter((_, i) => !isPassing(real, i));
	const settled = mine.states
		.map(({ state, t }, i) => ({ state, t, passing: isPassing(mine, i) }))
		.filter(({ state, t }) => t < end - POLL_S || real.states.some((s) => s.state === state));
	let at = 0;
	for (const { state, passing } of settled) {
		if (wanted[at]?.state === state) at++;
		else if (LASTING.includes(state) && !passing) return false;
	}
	// The recording may contain one more step in the last moment of the case.
	return at === wanted.length;
}

/** Returns true if a state was so brief that it may never have been stored or polled. */
function isPassing({ states }: Sequence, at: number): boolean {
	const { state, t } = states[at]!;
	const next = states[at + 1];
	return BATCHED.includes(state) || (state === 'running' && next !== undefined && next.t - t < BLUR_S);
}

/** How long the task took to run or be rejected, counted from its first state. */
function lasting({ states }: Sequence): [string, number][] {
	const first = states[0]!;
	// Polling may have missed the first moments.
	if (!['new', 'pending', 'assigned'].includes(first.state)) return [];
	return states
		.filter(({ state }) => state === 'running' || state === 'rejected')
		.slice(0, 1)
		.map(({ state, t }): [string, number] => [`created → ${state}`, t - first.t]);
}

function widen(ranges: Map<string, [number, number]>, key: string, value: number): void {
	const known = ranges.get(key);
	ranges.set(key, known ? [Math.min(known[0], value), Math.max(known[1], value)] : [value, value]);
}

/** The lines about tasks in the output. */
export function sequenceTable(file: string, result: SequenceResult): string[] {
	const { cases, sequences, equal, timings, differences } = result;
	const rows = [...timings].map(
		([key, { real, count, within }]) =>
			`${file}: ${key}: ${within} of ${count} within the recorded range (${real[0].toFixed(2)}–${real[1].toFixed(2)} s)`
	);
	const elsewhere = differences.flatMap(({ name, missing, otherSeed }) =>
		otherSeed === undefined ? [] : [`${file}: ${missing} more with seed ${otherSeed}, which completes "${name}"`]
	);
	return [
		`${file}: ${equal} of ${sequences} tasks went through the recorded states, in ${cases} cases`,
		...elsewhere,
		...rows
	];
}
