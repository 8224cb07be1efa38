import type { Scope } from './check-functions.ts';
import { compileCheck, type Program } from './check-language.ts';
import { ExpressionLimitError } from './check-limits.ts';
import { Periods } from './check-while.ts';
import { looksBack, seenBy } from './earlier-steps.ts';
import type { Check } from './lesson-types.ts';
import type { Snapshot } from './snapshot.ts';

interface Compiled {
	program: Program;
	looksBack: boolean;
}

const compiled = new Map<string, Compiled>();

function compiledOf(expression: string): Compiled {
	let known = compiled.get(expression);
	if (!known)
		compiled.set(expression, (known = { program: compileCheck(expression), looksBack: looksBack(expression) }));
	return known;
}

/** Whether the expression is true. If a key doesn't exist, such as a service that hasn't been created, it's false. */
export function holds(expression: string, now: Snapshot, before: Snapshot): boolean {
	return evaluate(expression, now, before) === true;
}

/** The number for a goal that counts something; 0 if there isn't one yet. */
export function count(expression: string, now: Snapshot, before: Snapshot): number {
	const value = evaluate(expression, now, before);
	return typeof value === 'bigint' || typeof value === 'number' ? Number(value) : 0;
}

/** By step, which `before` stands for: the expressions that have reached a limit, and its message. They aren't tried again. */
const givenUp = new WeakMap<Snapshot, Map<string, string>>();

type Fields = Readonly<Record<string, unknown>>;

/** By step and expression: its last value, and the fields that it has read for it. It holds until one of them is another. */
const lastValues = new WeakMap<Snapshot, Map<string, { value: unknown; read: { name: string; was: unknown }[] }>>();

function valueOf(expression: string, now: Snapshot, before: Snapshot, onWait: Scope['onWait']): unknown {
	const { program, looksBack } = compiledOf(expression);
	const seen: Fields | undefined = looksBack ? seenBy(expression, now, before) : undefined;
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

function evaluate(expression: string, now: Snapshot, before: Snapshot, onWait?: Scope['onWait']): unknown {
	if (givenUp.get(before)?.has(expression)) return undefined;
	try {
		return valueOf(expression, now, before, onWait);
	} catch (error) {
		if (!(error instanceof ExpressionLimitError)) throw error;
		givenUp.set(before, new Map(givenUp.get(before)).set(expression, error.message));
		return undefined;
	}
}

export interface CheckResult {
	passed: boolean;
	/** HTML: why the goal isn't reached yet; '' if the lesson gives no reason. */
	say: string;
	progress?: { reached: number; wanted: number };
	/** Only time is missing: the virtual milliseconds at which the goal will be reached if nothing changes. */
	waitsUntil?: number;
}

/** An expression that's false only because a wait isn't over becomes true when all waits are taken as over. */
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

/** By step and condition: when a goal's `while` was true. */
const periodsOfSteps = new WeakMap<Snapshot, Map<string, Periods>>();

/** The snapshot that a goal's `that` and `progress` read. Each call also records whether the goal's `while` is true now. */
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
	if (!passed) result.say = check.else.find((e) => e.when === undefined || holds(e.when, now, before))?.say ?? '';
	if (check.progress) {
		const wanted = count(check.progress.wanted, counted, before);
		result.progress = { reached: Math.min(wanted, count(check.progress.reached, counted, before)), wanted };
	}
	if (!givenUp.has(before)) return result;
	const expressions = [
		check.that,
		check.while,
		...check.else.map(({ when }) => when),
		...Object.values(check.progress ?? {})
	];
	const limit = expressions.map((one) => givenUp.get(before)?.get(one ?? '')).find(Boolean);
	if (limit && !passed) result.say = `swarmlab: line ${check.line}: ${limit}`;
	return result;
}
