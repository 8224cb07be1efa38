import type { World } from '../../../src/core/world/world.ts';
import { linesOf } from './recording-files.ts';

/** The states of one task, each with the second in which it was seen (since the scenario began). */
interface Sequence {
	states: { state: string; t: number }[];
}

/** A test case that ran on the real swarm, with the state changes of its tasks. */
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
	/** For each transition, such as 'created → running': the real range of durations, and how many simulated ones fall within it. */
	timings: Map<string, { real: [number, number]; count: number; within: number }>;
	/** For each case, a diff of the state sequences that only real tasks (-) or only simulated tasks (+) went through. */
	differences: { name: string; missing: number; difference: string; otherSeed?: number }[];
}

/** Long-lived task states. Other states are so brief that polling every 50–150 ms can miss them. */
const LASTING = ['running', 'complete', 'shutdown', 'failed', 'rejected'];
/** Task states that may never reach the store, because the dispatcher only writes each task's latest state every 100 ms. */
const BATCHED = ['accepted', 'preparing', 'ready', 'starting'];
/** Seconds at the end of a case in which polling may have missed changes. */
const POLL_S = 1.5;
/** Timing tolerance in seconds: the polling interval plus the real swarm's response time. */
const BLUR_S = 0.3;

/** Reads the task state changes from a recording, grouped by test case. */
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
		// Extend the case to its `watch-end` event, because tasks were polled until then even if nothing changed.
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
		// If a real task's last change was right at the start of the case, also look for a simulated match just before the start.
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

/** Pairs as many simulated tasks as possible with real tasks that went through the same states (a maximum bipartite matching). */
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

/** Annotates each differing case with another seed that reproduces the real swarm's behaviour, if there is one. */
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

/** Returns the tasks whose state changed. */
function moving(tasks: Map<string, Sequence>): Sequence[] {
	return [...tasks.values()].filter(({ states }) => states.length > 1);
}

/** Returns true if the simulated task went through the real task's states in order, and through no other long-lived state. */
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
	return at === wanted.length;
}

/** Returns true if a state was so brief that it may never have been stored or polled. */
function isPassing({ states }: Sequence, at: number): boolean {
	const { state, t } = states[at]!;
	const next = states[at + 1];
	return BATCHED.includes(state) || (state === 'running' && next !== undefined && next.t - t < BLUR_S);
}

/** Returns the time from a task's creation until it was running or rejected. */
function lasting({ states }: Sequence): [string, number][] {
	const first = states[0]!;
	// Skip tasks that were first seen in a later state, because their creation time is unknown.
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

/** Formats the comparison of real and simulated task states as a table. */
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
