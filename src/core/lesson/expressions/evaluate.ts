import type { ExpressionScope } from './functions.ts';
import { compileExpression, type CompiledExpression } from './compile.ts';
import { ExpressionLimitError } from './limits.ts';
import { Periods } from './while-periods.ts';
import { looksBack, withEarlierSteps } from './earlier-steps.ts';
import type { Observation } from '../explain/observation.ts';
import type { Rule } from '../guide/ranking.ts';
import type { Check, NoteKind } from '../lesson-types.ts';
import type { Snapshot } from '../snapshot/snapshot.ts';

interface Compiled {
	program: CompiledExpression;
	looksBack: boolean;
}

const compiled = new Map<string, Compiled>();

function compiledOf(expression: string): Compiled {
	let known = compiled.get(expression);
	if (!known)
		compiled.set(expression, (known = { program: compileExpression(expression), looksBack: looksBack(expression) }));
	return known;
}

/**
 * Returns true if the expression evaluates to true. A missing key, such as a service that doesn't exist yet, makes it
 * false.
 */
export function holds(expression: string, now: Snapshot, before: Snapshot): boolean {
	return evaluate(expression, now, before) === true;
}

/** Evaluates a numeric expression. Returns 0 if the result isn't a number. */
export function count(expression: string, now: Snapshot, before: Snapshot): number {
	const value = evaluate(expression, now, before);
	return typeof value === 'bigint' || typeof value === 'number' ? Number(value) : 0;
}

/**
 * Expressions that exceeded a limit, with their error messages. They aren't evaluated again in the same step. Keyed by
 * the step's initial snapshot.
 */
const exceededLimits = new WeakMap<Snapshot, Map<string, string>>();

type Fields = Readonly<Record<string, unknown>>;

/**
 * Caches each expression's last value, keyed by the step's initial snapshot. An entry is valid until a field that the
 * expression read changes.
 */
const lastValues = new WeakMap<Snapshot, Map<string, { value: unknown; read: { name: string; was: unknown }[] }>>();

function valueOf(expression: string, now: Snapshot, before: Snapshot, onWait: ExpressionScope['onWait']): unknown {
	const { program, looksBack } = compiledOf(expression);
	const seen: Fields | undefined = looksBack ? withEarlierSteps(expression, now, before) : undefined;
	const field = (name: string): unknown =>
		name === 'before' ? before : name === 'onWait' ? onWait : (seen?.[name] ?? now[name as keyof Snapshot]);
	const known = lastValues.get(before) ?? lastValues.set(before, new Map()).get(before)!;
	const last = known.get(expression);
	if (last?.read.every(({ name, was }) => field(name) === was)) return last.value;
	const names = new Set<string>();
	const get = (_: Fields, name: string): unknown => {
		names.add(name);
		return field(name);
	};
	const value = program(new Proxy({}, { get }));
	known.set(expression, { value, read: [...names].map((name) => ({ name, was: field(name) })) });
	return value;
}

/** Returns an expression's value, or undefined if it has none. */
export function evaluate(
	expression: string,
	now: Snapshot,
	before: Snapshot,
	onWait?: ExpressionScope['onWait']
): unknown {
	if (exceededLimits.get(before)?.has(expression)) return undefined;
	try {
		return valueOf(expression, now, before, onWait);
	} catch (error) {
		if (!(error instanceof ExpressionLimitError)) throw error;
		exceededLimits.set(before, new Map(exceededLimits.get(before)).set(expression, error.message));
		return undefined;
	}
}

export interface CheckResult {
	passed: boolean;
	/** HTML that explains why the goal isn't reached yet. Empty if the lesson gives no reason. */
	say: string;
	/** The index of the `else` item that applies. A `silent` one leaves `say` empty. */
	note?: number;
	/** What the engine has seen. It takes the place of `say`. Only a step's first open goal has it. */
	found?: Observation;
	/** True if `say` still follows `found`, which is then about a failed request. */
	keepsNote?: true;
	/** The rule that `found`, or else `say`, comes from. */
	rule?: Rule;
	/** A false part of the goal, for a learner whom `found` or `say` hasn't helped. It never repeats `found`. */
	falsePart?: Observation;
	/** What `say` or `found` asks the learner to do. */
	noteKind?: NoteKind;
	progress?: { reached: number; wanted: number };
	/** For a drawn goal, the present number of each shape. */
	counts?: number[];
	/** If the goal is only waiting for time to pass, the virtual time in ms at which it will be reached. */
	waitsUntil?: number;
}

/**
 * Evaluates a condition. If it's false, evaluates it again with all waits treated as finished, to find out whether it
 * only needs more time.
 */
function outcomeOf(expression: string, now: Snapshot, before: Snapshot): Pick<CheckResult, 'passed' | 'waitsUntil'> {
	let longest = 0;
	const isTrue = (areOver: boolean): boolean =>
		evaluate(expression, now, before, (seconds) => {
			longest = Math.max(longest, seconds);
			return areOver;
		}) === true;
	const passed = isTrue(false);
	if (passed || longest === 0 || !isTrue(true)) return { passed };
	return { passed, waitsUntil: Math.round((now.clock + longest) * 1000) };
}

/** The periods in which each `while` condition was true, keyed by the step's initial snapshot. */
const periodsOfSteps = new WeakMap<Snapshot, Map<string, Periods>>();

/**
 * Returns the snapshot to evaluate a goal against, filtered by the goal's `while` condition. Also records whether that
 * condition is true now.
 */
export function snapshotFor({ while: condition }: Check, now: Snapshot, before: Snapshot): Snapshot {
	if (condition === undefined) return now;
	const known = periodsOfSteps.get(before) ?? periodsOfSteps.set(before, new Map()).get(before)!;
	const periods = known.get(condition) ?? known.set(condition, new Periods()).get(condition)!;
	const { passed, waitsUntil } = outcomeOf(condition, now, before);
	periods.record(now.clock, passed ? now.clock : waitsUntil && waitsUntil / 1000);
	return periods.restrict(now);
}

export function evaluateCheck(check: Check, now: Snapshot, before: Snapshot): CheckResult {
	const counted = snapshotFor(check, now, before);
	const result: CheckResult = Object.assign(outcomeOf(check.that, counted, before), { say: '' });
	const { passed } = result;
	const index = passed ? -1 : check.else.findIndex(({ when }) => when === undefined || holds(when, now, before));
	const note = check.else[index];
	if (note) Object.assign(result, { say: note.say, note: index });
	if (note?.say) result.rule = note.when === undefined ? 'generalNote' : 'note';
	if (note?.kind) result.noteKind = note.kind;
	if (check.draw) result.counts = check.draw.map((shape) => count(shape.count, now, before));
	if (check.progress) {
		const wanted = count(check.progress.wanted, counted, before);
		result.progress = { reached: Math.min(wanted, count(check.progress.reached, counted, before)), wanted };
	}
	if (!exceededLimits.has(before)) return result;
	const expressions = [
		check.that,
		check.while,
		...check.else.map(({ when }) => when),
		...Object.values(check.progress ?? {})
	];
	const limit = expressions.map((one) => exceededLimits.get(before)?.get(one ?? '')).find(Boolean);
	if (limit && !passed) return { passed, say: `swarmlab: line ${check.line}: ${limit}`, rule: 'generalNote' };
	return result;
}
