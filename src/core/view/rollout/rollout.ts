import type { ServiceSummary, UpdatePace } from '../../trace-events.ts';
import { byName } from '../by-name.ts';
import { changedSettings } from './changed-settings.ts';
import type { ClusterView } from '../cluster.ts';
import { isShownFailing } from '../requests/visitors.ts';
import type { Rollouts, ServiceHistory } from '../reducers/rollouts.ts';
import { isPausedAt, type Ending, type TaskHistory, type Wait } from '../reducers/task-history.ts';
import type { VisitLog } from '../reducers/visit-log.ts';
import {
	episodesOf,
	hasDied,
	isManualRollback,
	isGivenUp,
	isServer,
	mostRelevant,
	waitsOf,
	type Episode
} from './episodes.ts';
import { hasOldImage } from '../replicas/images.ts';
import type { Subject } from '../subject.ts';
import { templateKey, Versions, withoutNumber, type Difference } from '../versions.ts';

export interface RolloutViewModel {
	/** True in a single manager's view, which has no task history to show. */
	isHidden: boolean;
	/** Names of the services that the user can select. */
	services: string[];
	rollout: Rollout | undefined;
}

/** The timeline of one service during one period of change (an episode). Times are in virtual ms. */
export interface Rollout {
	service: { id: string; name: string; order: number; seq: number | undefined };
	/** Start time of this episode. `earlier` and `later` are the start times of the adjacent episodes. */
	start: number;
	earlier: number | undefined;
	later: number | undefined;
	/** The displayed time range. If `isLive` is true, `to` is the current time. */
	from: number;
	to: number;
	isLive: boolean;
	status:
		| UpdateState
		| 'node lost'
		| 'given up'
		| 'looping'
		| 'recovered'
		| 'died'
		| 'drained'
		| 'pending'
		| 'changing'
		| 'steady';
	/** Number of tasks that were up at the end of the displayed range, without those that are paused. */
	running: number;
	/** The nodes that were lost or, if there are none, the nodes that were drained. */
	nodes: string[];
	/** The task that best illustrates what went wrong, if anything did. */
	culprit: TaskBar | undefined;
	update: Update | undefined;
	flags: { t: number; state: UpdateState }[];
	/** The update's delay and monitor timers. */
	waits: Wait[];
	rows: { key: string; name: string; bars: TaskBar[] }[];
	/** Number of rows omitted because the service has too many. */
	leftOut: number;
	visitors: VisitorsRow[];
}

export type UpdateState =
	'updating' | 'paused' | 'completed' | 'rollback_started' | 'rollback_paused' | 'rollback_completed';

export interface Update extends UpdatePace {
	/** Labels of the versions that are being replaced. */
	old: string[];
	wanted: string;
	/** The changed settings, named by their stack file keys. */
	changed: string[];
	hasCheck: boolean;
	/** True for a rollback that the user requested. */
	isByHand: boolean;
}

/**
 * A task's displayed phase. 'starting' is for a server that isn't listening yet, and 'running' for a program that isn't
 * a server.
 */
export type Phase = 'waiting' | 'pulling' | 'starting' | 'listening' | 'running' | 'stopping';

export interface TaskBar {
	id: string;
	name: string;
	machine: string;
	/** The task's version label, or '' if all tasks have the same version. */
	version: string;
	difference?: Difference | undefined;
	/** True if the task doesn't have the version that's being rolled out. */
	isOld: boolean;
	/** The look of the task's version. See `ServiceVersion`. */
	isSolid: boolean;
	/** Set if a tag of the service stands for a newer image by now. */
	imageAge?: 'old' | 'new';
	phases: { phase: Phase; from: number; to: number }[];
	routed: { from: number; to: number }[];
	checks: TaskHistory['checks'];
	waits: Wait[];
	end: Ending | undefined;
	/** True if the task ended without being asked to, was killed or lost power. */
	isFailure: boolean;
	/** True if the task was stopped because the service was scaled down. */
	isSurplus: boolean;
	/** The reason why the task can't start, or the output of its failed health check. */
	error: string;
	seq: number | undefined;
}

export interface VisitorsRow extends Pick<VisitLog, 'served' | 'failures'> {
	site: string;
	failed: number;
	/** True if some of this episode's failures are before the displayed range, and so aren't counted. */
	isPartial: boolean;
	/** Name of a task that stopped with requests in progress, if that caused most of the failures. */
	cutBy: string | undefined;
	/** True if requests are failing now, after the end of the displayed range. */
	isFailingNow: boolean;
}

/** The learner's selection: a service name, and a time that selects one of its episodes. */
export interface RolloutChoice {
	/** The services to choose from if the learner hasn't selected one. */
	subject?: Subject | undefined;
	service?: string | undefined;
	at?: number | undefined;
}

/** Padding before and after an episode: a fraction of its length, rounded to a multiple of `ms`. */
const MARGIN = { share: 0.14, ms: 4000 } as const;
/** Maximum number of tasks shown per slot during a restart loop. */
const MAX_ROUNDS = 7;
/** Events less than this far apart are treated as simultaneous. */
export const MOMENT_MS = 1000;
const MAX_ROWS = 60;
const DEFAULT_PACE: UpdatePace = { parallelism: 1, delayMs: 0, order: 'stop-first' };

interface Candidate {
	service: ServiceSummary;
	known: ServiceHistory;
	episodes: Episode[];
	episode: Episode;
	size: number;
	isGivenUp: boolean;
	/** True if visitors use one of the service's published ports. */
	isVisited: boolean;
}

/**
 * Builds the view model of the Rollout diagram.
 * @param clock the current time, which may be later than the last event
 */
export function rolloutView(cluster: ClusterView, clock = 0, choice: RolloutChoice = {}): RolloutViewModel {
	const { rollouts } = cluster;
	if (!rollouts) return { isHidden: true, services: [], rollout: undefined };
	const now = Math.max(clock, rollouts.now);
	const all = [...(cluster.bestStore()?.services.values() ?? [])].flatMap((service): Candidate[] => {
		const known = rollouts.services.get(service.id);
		if (!known?.slots.size) return [];
		const episodes = episodesOf(rollouts, known, service, now);
		return [
			{
				service,
				known,
				episodes,
				episode: episodes.at(-1)!,
				size: known.slots.size,
				isGivenUp: isGivenUp(known, service),
				isVisited: ownSitesOf(cluster, service).length > 0
			}
		];
	});
	const preferred = all.filter(({ service }) => choice.subject?.services.includes(service.name));
	const chosen =
		all.find(({ service }) => service.name === choice.service) ??
		mostRelevant(preferred.length > 0 ? preferred : all, cluster.step.at);
	const picked = chosen?.episodes.findLast(({ from }) => from <= (choice.at ?? now));
	return {
		isHidden: false,
		services: all.map(({ service }) => service.name).sort(byName),
		rollout: chosen && rolloutOf(cluster, rollouts, { ...chosen, episode: picked ?? chosen.episode }, now)
	};
}

const createdAt = ({ phases }: TaskHistory): number => phases[0]!.t;

/**
 * Returns true for a task that was cancelled right after its creation. It's hidden, because it would only add an empty
 * lane.
 */
const wasCancelledEarly = (history: TaskHistory): boolean =>
	history.end?.why === 'dropped' && !hasDied(history) && history.end.t - createdAt(history) < MOMENT_MS;

/**
 * Returns the time range to display. It stops growing shortly after the last change, so that the episode stays
 * readable.
 */
function windowOf({ known, episodes, episode }: Candidate, now: number) {
	const index = episodes.indexOf(episode);
	const later = episodes[index + 1]?.from;
	const slots = [...known.slots.values()].map((slot) => slot.map(createdAt).filter((t) => t <= episode.to));
	const first = Math.max(episode.from, ...slots.map((births) => births.at(-MAX_ROUNDS) ?? 0));
	const margin = Math.max(1, Math.round(((episode.to - first) * MARGIN.share) / MARGIN.ms)) * MARGIN.ms;
	const to = Math.min(now, episode.to + margin, (later ?? Infinity) - 1);
	const from = first > episode.from ? first : Math.max(episodes[0]!.from, first - margin);
	return { start: episode.from, earlier: episodes[index - 1]?.from, later, from, to, isLive: to === now };
}

function rolloutOf(cluster: ClusterView, rollouts: Rollouts, candidate: Candidate, now: number): Rollout {
	const { service, known } = candidate;
	const window = windowOf(candidate, now);
	const { start, from, to } = window;
	const isShown = (history: TaskHistory): boolean =>
		!wasCancelledEarly(history) && createdAt(history) <= to && (history.end?.t ?? Infinity) >= Math.max(from, start);
	const all = [...known.slots.values()].flat();
	const histories = all.filter(isShown).sort((a, b) => createdAt(a) - createdAt(b));
	const milestones = known.milestones.filter(({ t }) => t >= start && t <= to);
	const aim = milestones[0]?.service;
	const wanted = templateKey(aim ?? histories.at(-1)?.task ?? service);
	const wantedAtEnd = templateKey(milestones.at(-1)?.service ?? histories.at(-1)?.task ?? service);
	const oldImages = new Set(
		histories.filter(
			({ task, digest }) => templateKey(task) === wantedAtEnd && hasOldImage(cluster, task.image, digest)
		)
	);
	const labelOf = labelsOf(service, histories);
	const started = isServer(service, all) ? 'starting' : 'running';
	const inView = <Span extends { from: number; to: number }>(spans: readonly Span[]): Span[] =>
		spans.filter((span) => span.to >= from && span.from <= to).map((span) => ({ ...span }));
	const clipped = <Span extends { from: number; to: number }>(spans: readonly Span[]): Span[] =>
		inView(spans).map((span) => ({ ...span, from: Math.max(from, span.from), to: Math.min(to, span.to) }));
	const shortName = service.stack ? service.name.replace(`${service.stack}_`, '') : service.name;

	const barOf = (history: TaskHistory): TaskBar => {
		const { task, machine, phases } = history;
		const end = history.end && history.end.t <= to ? history.end : undefined;
		const pending = !end && history.pending && history.pending.to > to ? history.pending.why : '';
		const isRefused = end?.why === 'dropped' && hasDied(history);
		return {
			id: task.id,
			name: task.slot > 0 ? `${shortName}.${task.slot}` : shortName,
			machine: pending && task.slot > 0 ? '' : machine,
			...labelOf(history),
			isOld: templateKey(task) !== wanted,
			...(oldImages.size > 0 &&
				templateKey(task) === wantedAtEnd && { imageAge: oldImages.has(history) ? 'old' : 'new' }),
			phases: clipped(
				phases.map(({ t, phase }, i) => ({
					phase: phase === 'started' ? started : phase,
					from: t,
					to: phases[i + 1]?.t ?? end?.t ?? to
				}))
			),
			routed: clipped(history.routed),
			checks: history.checks.filter(({ t }) => t >= from && t <= to),
			waits: inView(waitsOf(rollouts, history, now)),
			end,
			isFailure: end !== undefined && (hasDied(history) || end.why === 'power' || end.why === 'killed'),
			isSurplus: end?.why === 'stopped' && history.isSurplus === true,
			error: isRefused ? task.err : end?.why === 'unhealthy' ? (history.output ?? '') : pending,
			seq: cluster.seqOf(`task ${task.id}`)
		};
	};
	const rows = [...known.slots]
		.map(([key, slot]) => ({ key, bars: slot.filter(isShown).map(barOf) }))
		.filter(({ bars }) => bars.length > 0)
		.map(({ key, bars }) => ({ key: String(key), name: bars[0]![typeof key === 'number' ? 'name' : 'machine'], bars }))
		.sort((a, b) => byName(a.name, b.name));
	const bars = rows.flatMap((row) => row.bars);
	const changedAt = (row: (typeof rows)[number]): number => row.bars.at(-1)!.end?.t ?? row.bars.at(-1)!.phases[0]!.from;
	const kept = new Set([...rows].sort((a, b) => changedAt(b) - changedAt(a)).slice(0, MAX_ROWS));
	const flags = milestones.map(({ t, service: then }) => ({ t, state: then.updateState as UpdateState }));
	const culprit = culpritOf(bars);
	// Check the service's current state, because a later change that replaces no tasks clears a paused update.
	const isStuck = window.later === undefined && service.updateState.endsWith('paused');
	const state = isStuck ? (service.updateState as UpdateState) : flags.at(-1)?.state;
	const isOvertaken = culprit?.end && culprit.end.why !== 'killed' && culprit.end.t > (flags.at(-1)?.t ?? 0);
	const holds = state?.endsWith('completed')
		? !isOvertaken
		: window.later !== undefined || state === service.updateState;
	const isSettled = !window.isLive && window.later === undefined;
	const isLeftDead = candidate.isGivenUp && window.later === undefined;
	const lost = bars.filter((bar) => bar.end?.why === 'power' || isOnSilentNode(bar));
	// The latest episode speaks about the present, even if its chart has stopped growing.
	const paused = histories.filter((history) => isPausedAt(history, window.later === undefined ? now : to));
	const troubled = lost.length > 0 ? lost : histories.filter(({ isEvicted }) => isEvicted);
	return {
		...window,
		service: { id: service.id, name: service.name, order: service.order, seq: cluster.seqOf(`service ${service.id}`) },
		status: state && holds ? state : isLeftDead ? 'given up' : statusOf(rows, culprit, histories, isSettled),
		running: bars.filter((bar) => isUp(bar) && !paused.some(({ task }) => task.id === bar.id)).length,
		nodes: [...new Set(troubled.map(({ machine }) => machine))].sort(byName),
		culprit,
		update: milestones[0] && updateOf(milestones[0], bars, histories),
		flags: flags.filter(({ t }) => t >= from),
		waits: inView(known.waits.filter((wait) => wait.from >= start && wait.to > wait.from)),
		rows: rows.filter((row) => kept.has(row)),
		leftOut: rows.length - kept.size,
		visitors: sitesOf(cluster, service).flatMap((site): VisitorsRow[] => {
			const log = rollouts.visits.get(site);
			const served = clipped(log?.served ?? []);
			// Failures before `start` belong to the previous episode.
			const failures = (log?.failures ?? []).filter(({ t }) => t >= Math.max(from, start) && t <= to);
			if (served.length + failures.length === 0) return [];
			const isLater = (log?.failures.at(-1)?.t ?? 0) > to && window.later === undefined;
			const failed = failures.length;
			return [
				{
					site,
					served,
					failures,
					failed,
					isPartial: log!.failures.some(({ t }) => t >= start && t < from),
					cutBy: cutBy(failures, bars),
					isFailingNow: isLater && isShownFailing(cluster.visitors.get(site)!)
				}
			];
		})
	};
}

function cutBy(failures: VisitLog['failures'], bars: readonly TaskBar[]): string | undefined {
	const failedAt = (end: Ending): number =>
		failures.filter(({ t, ms }) => ms > MOMENT_MS && Math.abs(t - end.t) < MOMENT_MS / 2).length;
	const cutters = bars.filter(({ end }) => end && failedAt(end) > 0);
	return cutters.reduce((sum, { end }) => sum + failedAt(end!), 0) > failures.length / 2 ? cutters[0]!.name : undefined;
}

function labelsOf(
	service: ServiceSummary,
	histories: readonly TaskHistory[]
): (history: TaskHistory) => Pick<TaskBar, 'version' | 'difference' | 'isSolid'> {
	// Pretend that the update is still running, so that a finished update keeps its version labels.
	const versions = new Versions(
		{ ...service, updateState: service.updateState.startsWith('rollback') ? 'rollback_started' : 'updating' },
		histories.map(({ task }) => task)
	);
	return ({ task }) => ({
		version: versions.labelOf(task),
		difference: versions.differenceOf(task),
		isSolid: versions.isSolid(task)
	});
}

const isUp = ({ end, phases }: TaskBar): boolean => !end && ['listening', 'running'].includes(phases.at(-1)!.phase);

/** Returns true if a task's program ended by itself without an error. */
export const hasCompleted = ({ end }: TaskBar): boolean => end?.why === 'exited' && end.code === 0;

export const isOnSilentNode = ({ waits }: TaskBar): boolean => waits.some(({ kind }) => kind === 'unnoticed');

function culpritOf(bars: readonly TaskBar[]): TaskBar | undefined {
	const failures = bars.filter(({ isFailure }) => isFailure).sort((a, b) => b.end!.t - a.end!.t);
	return (
		bars.find(({ end, error }) => !end && error !== '') ??
		failures.find(({ end, isOld }) => end!.why === 'power' || (end!.why !== 'killed' && !isOld)) ??
		bars.find(isOnSilentNode) ??
		failures.find(({ end }) => end!.why === 'killed')
	);
}

/** How long a task has to outlive the failed tasks before it, in virtual ms, to end a restart loop. */
const RECOVERY_MS = 5000;

/** @param isSettled true if the diagram has stopped, because nothing has changed for a while */
function hasRecovered(bars: readonly TaskBar[], isSettled: boolean): boolean {
	const lifeOf = ({ phases }: TaskBar): number => (phases.at(-1)?.to ?? 0) - (phases[0]?.from ?? 0);
	const longest = Math.max(...bars.filter(({ isFailure }) => isFailure).map(lifeOf));
	return bars.some((bar) => isUp(bar) && (isSettled || lifeOf(bar) > longest + RECOVERY_MS));
}

function statusOf(
	rows: Rollout['rows'],
	culprit: TaskBar | undefined,
	histories: readonly TaskHistory[],
	isSettled: boolean
): Rollout['status'] {
	const deaths = rows.map(({ bars }) => bars.filter(({ isFailure, end }) => isFailure && end?.why !== 'killed').length);
	if (culprit && (culprit.end?.why === 'power' || isOnSilentNode(culprit))) return 'node lost';
	if (culprit && !culprit.end) return 'pending';
	if (deaths.some((count) => count > 1))
		return rows.every(({ bars }, i) => deaths[i] === 0 || hasRecovered(bars, isSettled)) ? 'recovered' : 'looping';
	if (deaths.some((count) => count > 0)) return 'died';
	const bars = rows.flatMap((row) => row.bars);
	const isLeaving = (id: string): boolean => bars.some((bar) => bar.id === id && !isUp(bar));
	if (histories.some(({ isEvicted, task }) => isEvicted && isLeaving(task.id))) return 'drained';
	return bars.every((bar) => bar.end || isUp(bar)) ? 'steady' : 'changing';
}

function updateOf(
	{ service: aim, before }: ServiceHistory['milestones'][number],
	bars: readonly TaskBar[],
	histories: readonly TaskHistory[]
): Update {
	const isChecked = histories.some(({ task, nextCheck }) => nextCheck && templateKey(task) === templateKey(aim));
	return {
		...((aim.updateState.startsWith('rollback') ? aim.rollbackConfig : aim.updateConfig) ?? DEFAULT_PACE),
		// Where the tags are the same, the changed settings tell the versions apart.
		old: [
			...new Set(
				bars.filter(({ isOld, difference }) => isOld && !difference).map(({ version }) => withoutNumber(version))
			)
		],
		wanted: withoutNumber(bars.find(({ isOld }) => !isOld)?.version ?? ''),
		changed: changedSettings(before, aim),
		hasCheck: isChecked || Boolean(aim.settings?.value.healthcheck),
		isByHand: isManualRollback(aim)
	};
}

/**
 * Returns the sites on the service's published ports. If there are none, returns all sites, because the service may be
 * behind a proxy or another service.
 */
function sitesOf(cluster: ClusterView, service: ServiceSummary): string[] {
	const own = ownSitesOf(cluster, service);
	return own.length > 0 ? own : [...cluster.visitors.keys()];
}

function ownSitesOf({ visitors }: ClusterView, { ports }: ServiceSummary): string[] {
	const portOf = (site: string): number => Number(/(?:^|:)(\d+)(?:\/|$)/.exec(site)?.[1] ?? 80);
	return [...visitors.keys()].filter((site) => ports.some(({ published }) => published === portOf(site)));
}

/** Returns the running timer that expires next, if any. */
export function nextWait(waits: readonly Wait[], { to, isLive }: Rollout): Wait | undefined {
	return isLive ? waits.filter((wait) => wait.to > to).sort((a, b) => a.to - b.to)[0] : undefined;
}
