// Reports what a failed test did, and what it saw of each false part of its goal. Start here.
import { parse, type ASTNode } from '@marcbachmann/cel-js';
import { secrecyOf } from '../puzzle.ts';
import { textOf } from '../explain/false-parts.ts';
import { holds } from '../expressions/evaluate.ts';
import { STRING_LITERAL } from '../expressions/limits.ts';
import type { Check, Invariant } from '../lesson-types.ts';
import type { LessonRunner } from '../run/runner.ts';
import type { GoalFailure } from '../run/test-goal.ts';
import type { Snapshot } from '../snapshot/snapshot.ts';
import { codeSighting, outputSighting, type Scene, type TimedSighting } from './command-sighting.ts';
import { deedsOf } from './deeds.ts';
import { endStateOf } from './end-state.ts';
import type { TestReport, TimedDeed } from './test-report.ts';

/**
 * Reports a goal that failed in `runner`'s world just now.
 * @param from the virtual time, in ms, at which its test began
 * @param failure omitted for a goal without a test, which didn't last
 */
export function reportGoal(check: Check, runner: LessonRunner, from: number, failure?: GoalFailure): TestReport {
	const end = runner.sim.now;
	const snapshots = runner.snapshots();
	const waited: TimedDeed[] = [{ kind: 'wait', names: [], from, to: end }];
	if (!failure) return { deeds: waited, seen: [], ...stateOf(check, runner, from), at: end };

	const { played, test } = failure;
	const isSecret = secrecyOf(runner.lesson, runner.step) === 'incident';
	const scene: Scene = {
		played,
		now: { ...snapshots.now, test },
		before: snapshots.before,
		view: runner.view,
		isSecret
	};
	const parts = falseConjuncts(check.that, scene.now, scene.before);
	const output = parts.find((part) => reads(part, /\btest\.output\b/));
	const ofCommand = parts.some((part) => reads(part, /\btest\.code\b/))
		? codeSighting(scene)
		: output === undefined
			? undefined
			: outputSighting(output, scene);
	const found = [ofCommand, visitorsSighting(parts, scene)].filter((one) => one !== undefined);
	const ofCluster = parts.filter((part) => !reads(part, /\btest\./) && !reads(part, ONGOING));
	const state =
		ofCluster.length > 0
			? stateOf({ ...check, that: ofCluster.map((part) => `(${part})`).join(' && ') }, runner, from)
			: {};
	const deeds = deedsOf(played, isSecret);
	return {
		deeds: deeds.length > 0 || end === from ? deeds : waited,
		seen: found.map(({ sighting }) => sighting),
		...state,
		// The test's end would be misleading, because the cluster may have recovered by then.
		at: found.length > 0 && !state.state ? Math.max(...found.map(({ at }) => at)) : end
	};
}

/**
 * Reports an invariant that was false just now, or whose site didn't answer.
 * @param tried the virtual time, in ms, and the visitors' counts when the try began
 */
export function reportInvariant(
	{ that, site, line }: Invariant,
	runner: LessonRunner,
	tried: { from: number; visitors: Snapshot['visitors'] }
): TestReport {
	const { now, before } = runner.snapshots();
	if (site === undefined || !holds(that, now, before))
		return reportGoal({ goal: '', that, else: [], withinMs: 0, line }, runner, tried.from);
	const since = (count: 'served' | 'failed'): number =>
		(now.visitors.at[site]?.[count] ?? 0) - (tried.visitors.at[site]?.[count] ?? 0);
	const failed = since('failed');
	const at = runner.sim.now;
	return {
		deeds: [{ kind: 'visit', names: [site], from: tried.from, to: at }],
		seen: [
			failed > 0
				? { kind: 'visitors', failed, total: failed + since('served'), isOngoing: false }
				: { kind: 'fewVisitors', served: 0 }
		],
		at
	};
}

/** Matches the parts that ask whether visitors are being served at the end. */
const ONGOING = /\bservedFor\(|\bvisitors\b[^&|]*\.(?:failing|streak)\b/;

const reads = (part: string, pattern: RegExp): boolean =>
	pattern.test(part.replace(new RegExp(STRING_LITERAL.source, 'g'), "''"));

export const readsVisitors = (part: string): boolean =>
	reads(part, /\btest\.(?:failed|served)\b/) || reads(part, ONGOING);

function visitorsSighting(parts: readonly string[], { now, view }: Scene): TimedSighting | undefined {
	const has = (pattern: RegExp): boolean => parts.some((part) => reads(part, pattern));
	const { served, failed } = now.test;
	if (!parts.some(readsVisitors)) return undefined;
	const areFew = served === 0 || has(/\btest\.served\b/);
	if (failed === 0) return areFew ? { sighting: { kind: 'fewVisitors', served }, at: view.now } : undefined;
	const isOngoing = has(ONGOING) && now.visitors.failing && served > 0;
	const at = Math.max(...[...view.visitors.values()].map(({ lastFailure }) => lastFailure?.t ?? 0));
	return { sighting: { kind: 'visitors', failed, total: served + failed, isOngoing }, at };
}

function stateOf(check: Check, runner: LessonRunner, from: number): Pick<TestReport, 'state'> {
	const state = endStateOf(check, runner, from);
	return state ? { state } : {};
}

function falseConjuncts(that: string, now: Snapshot, before: Snapshot): string[] {
	const split = (node: ASTNode): string[] => (node.op === '&&' ? node.args.flatMap(split) : [textOf(node)]);
	return split(parse(that).ast).filter((part) => !holds(part, now, before));
}
