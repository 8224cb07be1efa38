// Makes the short list of what a step's tests tried, from their log.
import type { DiagramName } from '../lesson-types.ts';
import { deedsOf } from './deeds.ts';
import { reactionsIn, steadyLeader, trafficIn } from './outcomes.ts';
import { readsVisitors } from './report-test.ts';
import { isChange, isWorthWatching, spansOf, type Span } from './spans.ts';
import { partOf, type Take, type TestedGoal, type TestLog } from './test-log.ts';
import type { Deed, TestReport } from './test-report.ts';
import type { Outcome, TimedOutcome, TestTrial, TrialList } from './trial.ts';

type Verdict = TestTrial['verdict'];

export const MAX_TRIALS = 5;
const MAX_OUTCOMES = 3;
/** How long a trial is still shown after the last thing that happened in it, in virtual ms. */
export const AFTERMATH_MS = 8000;
/** The outcomes that get a place in the list, the most important first. Others are only moments. */
const RANKS: readonly Outcome['kind'][] = [
	'leaderless',
	'elected',
	'rolledBack',
	'paused',
	'updated',
	'restored',
	'visitors',
	'recovered',
	'requests',
	'accepted',
	'stillLeads',
	'started'
];
/** The outcome that would repeat what a report says, unless that's the outcome of the same kind. */
const REPEATS: Readonly<Record<string, Outcome['kind']>> = {
	fewVisitors: 'visitors',
	statuses: 'requests',
	answers: 'requests',
	placed: 'started'
};
const IN_TURN: readonly Deed['kind'][] = ['powerOff', 'reboot', 'drain', 'restartDocker'];

/** @param report the report of the goal that was tested last, if it failed */
export function listTrials(log: TestLog, report?: TestReport): TrialList {
	const take = log.decisive(report !== undefined);
	const all = (take?.goals ?? []).flatMap((goal, index, { length }) =>
		trialsOf(partOf(take!, index), goal, index === length - 1 ? report : undefined)
	);
	const short = all.length > MAX_TRIALS ? inTurns(all) : all;
	// If there's still no room, those with nothing to see go first.
	const kept = short.filter((one) => short.length <= MAX_TRIALS || one.verdict === 'failed' || isWorthWatching(one));
	const trials = (kept.length > 0 ? kept : short).slice(-MAX_TRIALS);
	return { trials, omitted: short.length - trials.length, isWorthWatching: trials.some(isWorthWatching) };
}

function trialsOf(take: Take, goal: TestedGoal, report: TestReport | undefined): TestTrial[] {
	const deeds = deedsOf(goal.played, take.isSecret);
	// What was done after the failure can't have caused it.
	const spans = spansOf(deeds, goal.from, goal.to).filter(({ from }, i) => i === 0 || !report || from < report.at);
	const trials = spans.map((span, index) => {
		const isFailed = report !== undefined && index === spans.length - 1;
		const end = isFailed ? report.at : span.to;
		// The next change may begin in the very millisecond in which this span ends.
		const isFollowed = deeds.some((deed) => isChange(deed) && deed.from === end && end > span.from);
		const verdict = isFailed ? 'failed' : report ? 'tried' : 'passed';
		const trial = trialOf(take, goal, { ...span, to: isFollowed ? end - 1 : end }, verdict);
		return { ...trial, outcomes: listed(trial.outcomes, isFailed ? report : undefined) };
	});
	const isNews = (one: TestTrial): boolean =>
		one.verdict === 'failed' || one.deeds.some(isChange) || (trials.length === 1 && one.outcomes.length > 0);
	return trials.filter(isNews);
}

function trialOf(take: Take, goal: TestedGoal, span: Span, verdict: Verdict): TestTrial {
	const { from, undoing, changedAt = Infinity } = span;
	const isUndone = undoing !== undefined && undoing.from <= span.to;
	const lasted = { from, to: isUndone ? Math.max(from, undoing.from - 1) : span.to };
	const moments = reactionsIn(take, lasted);
	if (verdict === 'failed' && isUndone && undoing.kind === 'powerOn')
		moments.push({ kind: 'restored', machines: undoing.names, afterMs: undoing.from - from });
	const isAsked = readsVisitors(goal.check);
	// Unless the goal asks about visitors, they say nothing about a look, and a test may have cut them off on purpose.
	const isAside = (one: Outcome): boolean =>
		one.kind !== 'requests' && (!span.deeds.some(isChange) || (one.kind === 'visitors' && one.failed > 0));
	const outcomes: Outcome[] = [
		...steadyLeader(take, span, lasted),
		...moments,
		...(changedAt <= span.to + 1 ? [{ kind: 'accepted' } as const] : []),
		...trafficIn(take, goal, span, verdict === 'failed').filter((one) => isAsked || !isAside(one))
	];
	const times = outcomes.flatMap((one) => ('afterMs' in one ? [from + one.afterMs] : []));
	const lastNews = times.length > 0 ? Math.max(...times) : Infinity;
	return {
		deeds: span.deeds.filter((deed, i) => i === 0 || deed.from <= span.to).map(({ from: _, to: __, ...deed }) => deed),
		isInTurn: false,
		verdict,
		outcomes,
		moments,
		from,
		to: verdict === 'failed' ? span.to : Math.min(lasted.to, lastNews + AFTERMATH_MS),
		lastSeq: goal.lastSeq,
		diagram: diagramOf(take, span, outcomes, verdict)
	};
}

function listed(outcomes: readonly Outcome[], report: TestReport | undefined): Outcome[] {
	const said = [...(report?.seen ?? []), ...(report?.state ? [report.state] : [])];
	const repeats = said.map(({ kind }) => REPEATS[kind] ?? kind);
	const isNews = (one: Outcome): boolean =>
		!repeats.includes(one.kind) && !(one.kind === 'requests' && one.failed === 0 && report);
	const best = RANKS.flatMap((kind) => outcomes.filter((one) => one.kind === kind && isNews(one)));
	return outcomes.filter((one) => best.slice(0, MAX_OUTCOMES).includes(one));
}

function diagramOf(
	{ managers, isSecret }: Take,
	{ deeds }: Span,
	outcomes: readonly Outcome[],
	verdict: Verdict
): DiagramName {
	const has = (...kinds: Outcome['kind'][]): boolean => outcomes.some(({ kind }) => kinds.includes(kind));
	// If a test fails although there's a leader, the reason is among the tasks.
	const isAboutLeader = has('leaderless') || (verdict !== 'failed' && has('elected', 'stillLeads'));
	if (isAboutLeader && managers.length > 1 && !isSecret) return 'raft';
	const isUpdate =
		has('updated', 'rollingBack', 'rolledBack', 'paused') || deeds.some(({ kind }) => kind === 'release');
	// An incident's diagrams have no rollouts, because those show a service's settings.
	return isUpdate && !isSecret ? 'rollout' : 'replicas';
}

/** Joins neighbours that do the same to one machine after the other. Only the first of them is shown. */
function inTurns(trials: readonly TestTrial[]): TestTrial[] {
	const all: TestTrial[] = [];
	const kindOf = ({ deeds }: TestTrial): string | undefined =>
		deeds.length === 1 && IN_TURN.includes(deeds[0]!.kind) ? deeds[0]!.kind : undefined;
	for (const trial of trials) {
		const last = all.at(-1);
		if (!last || !kindOf(trial) || kindOf(last) !== kindOf(trial) || last.verdict !== trial.verdict) all.push(trial);
		else {
			const names = [...new Set([...last.deeds[0]!.names, ...trial.deeds[0]!.names])];
			const deeds = [{ ...last.deeds[0], names } as Deed];
			all[all.length - 1] = { ...last, deeds, isInTurn: true, outcomes: summed([...last.outcomes, ...trial.outcomes]) };
		}
	}
	return all;
}

/** Adds up the counts of several trials. Of what happened in only some of them, just the worst is kept. */
function summed(outcomes: readonly Outcome[]): Outcome[] {
	const leaderless = outcomes.filter((one): one is TimedOutcome => one.kind === 'leaderless').slice(0, 1);
	const [slowest] = outcomes
		.flatMap((one) => (one.kind === 'recovered' ? [one] : []))
		.sort((a, b) => b.afterMs - a.afterMs);
	// A recovery has no counts, so a sum without it would hide its errors.
	const kinds = slowest ? (['requests'] as const) : (['visitors', 'requests'] as const);
	const counts = kinds.map((kind) => {
		const parts = outcomes.flatMap((one) => (one.kind === kind ? [one] : []));
		const sum = (key: 'failed' | 'total'): number => parts.reduce((n, one) => n + one[key], 0);
		return { kind, failed: sum('failed'), total: sum('total') };
	});
	return [...leaderless, ...(slowest ? [slowest] : []), ...counts.filter(({ total }) => total > 0)];
}
