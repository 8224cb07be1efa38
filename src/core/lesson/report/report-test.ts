// Reports what a failed test did, and what it saw of each false part of its goal. Start here.
import { parse, type ASTNode } from '@marcbachmann/cel-js';
import { textOf } from '../explain/false-parts.ts';
import { holds } from '../expressions/evaluate.ts';
import { parseExpression } from '../expressions/parse-expression.ts';
import { callsFunction, readsField, type Reader } from '../expressions/reads.ts';
import type { Check, Invariant } from '../lesson-types.ts';
import type { LessonRunner } from '../run/runner.ts';
import type { GoalFailure } from '../run/test-goal.ts';
import type { Snapshot } from '../snapshot/snapshot.ts';
import { codeSighting, outputSighting, type Part, type Scene, type TimedSighting } from './command-sighting.ts';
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
	const waited: TimedDeed[] = [{ kind: 'wait', names: [], from, to: end }];
	if (!failure) return { deeds: waited, seen: [], ...endStateOf(check, runner, from), at: end };

	const { played, test } = failure;
	const { now, before } = runner.snapshots();
	const isSecret = runner.lesson.incident !== undefined;
	const scene: Scene = { played, now: { ...now, test }, before, view: runner.view, isSecret };
	const parts = conjunctsOf(parse(check.that).ast).filter(({ that }) => !holds(that, scene.now, before));
	const output = parts.find((part) => readsField(part, 'test.output'));
	const hasCode = parts.some((part) => readsField(part, 'test.code'));
	const ofCommand = hasCode ? codeSighting(scene) : output && outputSighting(output, scene);
	const found = [ofCommand, visitorsSighting(parts, scene)].filter((one) => one !== undefined);
	const ofCluster = parts.flatMap((part) => (readsField(part, 'test') || readsOutage(part) ? [] : `(${part.that})`));
	const state = ofCluster.length > 0 ? endStateOf({ ...check, ...partOf(ofCluster.join(' && ')) }, runner, from) : {};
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
		return reportGoal({ goal: '', ...partOf(that), else: [], withinMs: 0, line }, runner, tried.from);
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

const partOf = (that: string): Part => ({ that, reads: parseExpression(that).reads! });
const conjunctsOf = (node: ASTNode): Part[] =>
	node.op === '&&' ? node.args.flatMap(conjunctsOf) : [partOf(textOf(node))];

/** Returns true for a part that asks whether visitors are being served at the end. */
const readsOutage = (part: Reader): boolean =>
	callsFunction(part, 'servedFor') ||
	['failing', 'streak'].some((key) => readsField(part, `visitors.${key}`, `visitors.at.*.${key}`));

export const readsVisitors = (part: Reader): boolean =>
	readsField(part, 'test.failed', 'test.served') || readsOutage(part);

function visitorsSighting(parts: readonly Part[], { now, view }: Scene): TimedSighting | undefined {
	const { served, failed } = now.test;
	if (!parts.some(readsVisitors)) return undefined;
	const areFew = served === 0 || parts.some((part) => readsField(part, 'test.served'));
	if (failed === 0) return areFew ? { sighting: { kind: 'fewVisitors', served }, at: view.now } : undefined;
	const isOngoing = parts.some(readsOutage) && now.visitors.failing && served > 0;
	const at = Math.max(...[...view.visitors.values()].map(({ lastFailure }) => lastFailure?.t ?? 0));
	return { sighting: { kind: 'visitors', failed, total: served + failed, isOngoing }, at };
}
