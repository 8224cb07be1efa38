// Decides what the Replicas diagram says and what stands out, before anything is measured.
import { isUnnoticed } from '../../../../core/view/machine-mark.ts';
import type { Moment } from '../../../../core/view/moments/story.ts';
import {
	explainedTask,
	hidesReasons,
	lastDeadline,
	timeLeft,
	withoutReason,
	type Occasion
} from '../../../../core/view/replicas/explained-task.ts';
import {
	boxesOf,
	type NodeRow,
	type ReplicasViewModel,
	type ServiceBand,
	type TaskMark
} from '../../../../core/view/replicas/replicas.ts';
import { FRESH_MS } from '../../../../core/view/lifetime.ts';
import { readsLabel } from '../../../../core/view/replicas/rules.ts';
import { isAside, NO_SUBJECT } from '../../../../core/view/subject.ts';
import { refusalsIn } from '../../../../core/view/text/findings.ts';
import { isEnded } from '../../../../core/view/task-states.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import { subtitlesOf, type Subtitle } from '../rows/row-head.ts';
import { newsOf, remarkOf, turnover, verdictOf, type Note, type Traffic } from './notes.ts';

/** How an element is drawn in relation to the others. */
export type Emphasis = 'subject' | 'usual' | 'dim';

/** The subject's tasks and cards are large, and those of other services small. Without a subject, all are usual. */
export type Size = 'large' | 'usual' | 'small';

export interface TaskScene {
	task: TaskMark;
	size: Size;
	version: string;
	/** Alternative words to follow the name, longest first. Empty if the task needs none. */
	words: string[];
	emphasis: Emphasis;
	/** The ring only ever marks the task that a moment's words are about. */
	hasRing: boolean;
}

export interface RowScene {
	node: NodeRow;
	/** The words for below the name, best first. */
	subtitles: Subtitle[];
	/** The node's labels. Those that the subject's rules read come first. */
	labels: { text: string; isRead: boolean }[];
	tasks: TaskScene[];
	/** The moment's message, or the scheduler's verdict. */
	message: Note | undefined;
	/** What has just happened here. It only gets the room that's left, so it moves nothing. */
	news: Note | undefined;
	/** What's unusual about the node. Each part has alternatives, longest first. */
	status: string[][];
	traffic: Traffic | undefined;
	/** The amount that a waiting task would reserve here, if the node has too little left. */
	lacking: number;
	emphasis: Emphasis;
}

export interface Scene {
	view: ReplicasViewModel;
	now: number;
	rows: RowScene[];
	waiting: TaskScene[];
	isAsked: boolean;
	/** True if the diagram mustn't say why something is wrong. */
	hidesReasons: boolean;
	/** The subject's services, most important first. */
	featured: ServiceBand[];
	isStill: boolean;
	emphasisOf(serviceId: string): Emphasis;
}

export interface SceneOptions extends Occasion {
	now: number;
	texts: ClusterTexts;
	/** The moments that have only just happened, which the live diagram points out. */
	recent?: readonly Moment[] | undefined;
	/** The task that the margin explains. It has the ring, and the rows have no news about other tasks. */
	inMargin?: { name: string; machine: string } | undefined;
}

/** How long a task stays in view after it was stopped, and counts as new after it has started, in virtual ms. */
const LINGER_MS = 3000;
/** A starting task only gets a word if it stays in one state for this long, in virtual ms. */
const SLOW_MS = 4000;

/** How many of a service's waiting tasks can each say that they're pending. Beyond that, its card counts them. */
const MAX_PENDING_WORDS: Readonly<Record<Size, number>> = { large: 3, usual: 3, small: 1 };

const isLingering = ({ state, since }: TaskMark, now: number): boolean =>
	state === 'shutdown' && now - since < LINGER_MS;
export const isNew = ({ state, stopping, since }: TaskMark, now: number): boolean =>
	state === 'running' && !stopping && now - since < LINGER_MS;

/** Returns true if the passing of time changes the scene, even without an event. */
export function dependsOnTime(view: ReplicasViewModel): boolean {
	const { nodeRows, waiting, now } = view;
	const isTimed = ({ tasks, history }: NodeRow): boolean =>
		tasks.some((task) => (task.state !== 'running' && !isEnded(task.state)) || isNew(task, now)) ||
		history.some((task) => isLingering(task, now));
	return waiting.length > 0 || nodeRows.some(isTimed) || lastDeadline(view) > now;
}

export function sceneOf(view: ReplicasViewModel, options: SceneOptions): Scene {
	const { now, texts, moment, recent = [], inMargin, isAsked = false, subject = NO_SUBJECT } = options;
	const featured = subject.services.flatMap((service) => view.services.filter(({ name }) => name === service));
	const rules = featured.flatMap((band) => band.rules);
	const sizeOf = ({ isPlain, service }: TaskMark): Size =>
		isPlain || subject.services.length === 0 ? 'usual' : isAside(subject, service) ? 'small' : 'large';
	const crowds = Map.groupBy(view.waiting, ({ service }) => service);
	const named = moment?.tasks ?? [];
	const all = [...view.waiting, ...view.nodeRows.flatMap(({ tasks }) => tasks)];
	const explained = explainedTask(view, options);
	const machines = new Set(moment?.machines);
	const services = new Set(view.services.flatMap(({ id, name }) => (moment?.services?.includes(id) ? name : [])));
	const isFocused = named.length + machines.size + services.size + (moment?.arrows?.length ?? 0) > 0;

	/** @param pointedAt the task that the live diagram's news is about */
	function taskScene(task: TaskMark, pointedAt?: TaskMark): TaskScene {
		const isSubject = task === explained || named.includes(task.id);
		const isFirst = task === explained || task.id === named[0];
		const isRelative = [task.replaces, task.replacedBy].some((other) => other && named.includes(other.id));
		// Only one of the named tasks has a ring, so the others have to stand out by not being dimmed.
		const isAround = named.length < 2 && (machines.has(task.node) || services.has(task.service));
		const isInvolved = isAround || isRelative || (explained && !isEnded(task.state));
		const tag = moment?.tag && task.id === named[0] ? texts.moments.tags[moment.tag] : '';
		const shown = withoutReason(isAsked && task.startsAt > 0 ? { ...task, startsAt: 0 } : task, options);
		const size = sizeOf(task);
		const isQuiet = size === 'small' && !isSubject;
		const choice = moment?.isDecision && isFirst ? task.placement?.choice : undefined;
		const chosen = choice && view.nodeRows.find(({ mark }) => mark.nodeId === choice.nodeId)?.mark.machine;
		const isCrowded = task.node === '' && (crowds.get(task.service)?.length ?? 0) > MAX_PENDING_WORDS[size] && !isFirst;
		const all = isCrowded ? [] : wordsOf(shown, now, texts, { isFirst, isStill: moment !== undefined, tag });
		const words = isQuiet ? all.slice(-1).filter(() => isInTrouble(task)) : all;
		return {
			task: isSubject && moment?.tag === 'surplus' ? { ...task, stopping: true } : shown,
			size,
			version: isQuiet ? '' : texts.replicas.version(task),
			words: chosen ? [texts.replicas.goesTo(chosen), ...words.slice(-1)] : words,
			emphasis: isSubject ? 'subject' : isFocused && !isInvolved ? 'dim' : 'usual',
			hasRing: isFirst || task === pointedAt
		};
	}

	const leader = view.nodeRows.find(({ mark }) => mark.leader)?.mark.machine;
	const rows = view.nodeRows.map((node): RowScene => {
		const { mark, history, link } = node;
		const own = mark.isFormer ? undefined : mark.machine;
		const drawn = [...boxesOf(node), ...history.filter((task) => isLingering(task, now) || named.includes(task.id))];
		// A story only follows a few tasks, and a figure has none.
		const isInFocus = (task: TaskMark): boolean => sizeOf(task) !== 'small';
		const isInMargin = ({ name }: TaskMark): boolean => own === inMargin?.machine && name === inMargin?.name;
		const hasNews = inMargin ? isInMargin : isInFocus;
		const fresh = node.tasks.filter((task) => isNew(task, now) && hasNews(task));
		const news =
			moment || isAsked
				? undefined
				: (newsOf(recent, node, drawn.filter(hasNews), leader, texts) ?? turnover(fresh, 'new', texts));
		const pointedAt = news?.task ?? (inMargin && node.tasks.findLast(isInMargin));
		const tasks = drawn.map((task) => taskScene(task, pointedAt));
		// A global service's task waits on its own node.
		const stuck = moment || hidesReasons(options) ? undefined : node.tasks.filter(isInFocus).find(isRefused);
		const placement = (stuck ?? explained)?.placement;
		const verdict = placement && verdictOf(placement, mark.nodeId, stuck ?? explained, view, texts);
		const remark = verdict ?? (moment && remarkOf(moment, node, leader, texts));
		const isSubject = remark?.traffic !== undefined || machines.has(own ?? '');
		const isInvolved =
			verdict || tasks.some(({ emphasis }) => emphasis !== 'dim') || link === 'machine' || link === 'network';
		const finding = placement?.nodes.find(({ nodeId }) => nodeId === mark.nodeId);
		const [refusal] = finding ? refusalsIn(finding) : [];
		const isShort = refusal?.filter === 'resources' && refusal.lacks === node.reservations?.resource;
		return {
			node,
			subtitles: subtitlesOf(node, texts),
			labels: node.labels
				.map((text) => ({ text, isRead: readsLabel(rules, text) }))
				.sort((a, b) => Number(b.isRead) - Number(a.isRead)),
			tasks,
			message: remark?.note,
			news: news?.note,
			status: statusOf(node, timeLeft(node.downAt, { now, isAsked }), view.isOld, texts),
			traffic: (remark ?? news)?.traffic,
			lacking: isShort ? ((stuck ?? explained)?.reserved?.[node.reservations!.resource] ?? 0) : 0,
			emphasis: isSubject ? 'subject' : isFocused && !isInvolved ? 'dim' : 'usual'
		};
	});
	const involved = new Set([...services, ...all.flatMap(({ id, service }) => (named.includes(id) ? service : []))]);
	return {
		view,
		now,
		rows,
		// A slot without a task is only an empty cell.
		waiting: view.waiting.filter(({ state }) => state !== 'missing').map((task) => taskScene(task)),
		isAsked,
		hidesReasons: hidesReasons(options),
		featured,
		isStill: moment !== undefined,
		emphasisOf(id) {
			const { name } = view.services.find((service) => service.id === id)!;
			return services.has(name) ? 'subject' : involved.size > 0 && !involved.has(name) ? 'dim' : 'usual';
		}
	};
}

export const isRefused = ({ state, placement }: TaskMark): boolean =>
	state === 'pending' && placement?.choice === undefined && placement !== undefined;

/** Returns true if a task needs a word even while it's small. The row of one that's lost with its machine says so. */
export const isInTrouble = ({ state, health, lost }: TaskMark): boolean =>
	lost === 'runs' || health === 'unhealthy' || ['pending', 'failed', 'rejected'].includes(state);

/** @param isStill true to leave out what the task's look already says, because a still has its own subject */
function isUnusual(
	{ state, stopping, isPlain, health, node, startsAt, since, err, copy }: TaskMark,
	now: number,
	isStill: boolean
): boolean {
	if (isPlain || copy || health === 'unhealthy' || ['lost', 'failed', 'rejected'].includes(state)) return true;
	if (state === 'pending' && (!isStill || node === '')) return true;
	if (isStill || node === '') return false;
	return (
		stopping || isEnded(state) || (state !== 'running' && (err !== '' || startsAt > now || now - since >= SLOW_MS))
	);
}

/** Returns the words for a task, which only has some if it's the first subject or something is unusual about it. */
function wordsOf(
	task: TaskMark,
	now: number,
	{ replicas: t, comma }: ClusterTexts,
	{ isFirst, isStill, tag }: { isFirst: boolean; isStill: boolean; tag: string }
): string[] {
	if (!isFirst && !isUnusual(task, now, isStill)) return [];
	// An exit code from a while ago says so. Its age moves in steps, so that the box keeps its width.
	const age = Math.floor((now - task.since) / FRESH_MS) * FRESH_MS;
	const isDated = !isStill && age > 0 && task.state === 'failed' && task.health === '';
	const plain = t.states(task, now);
	const isOldRejection = !isStill && age > 0 && task.state === 'rejected';
	const rejections = isOldRejection ? plain.map((words) => t.dated(words, age)) : [];
	const states = [...(isDated ? [t.line(task, task.since + age)] : []), ...rejections, ...plain];
	const last = states.at(-1)!;
	const word = tag.toLowerCase();
	return word === '' || word === last ? states : [`${word}${comma}${last}`, word];
}

/**
 * @param downIn the virtual ms until the node is marked Down, or 0 if there's no countdown
 * @param isLeaderless true if there's no leader that could notice anything
 */
function statusOf(
	{ mark, link }: NodeRow,
	downIn: number,
	isLeaderless: boolean,
	{ machine, replicas }: ClusterTexts
): string[][] {
	const isMember = mark.state !== 'none';
	const silence = downIn > 0 ? replicas.downIn(downIn) : [machine.unnoticed];
	return [
		...(mark.state === 'down'
			? [['Down']]
			: !isLeaderless && (isUnnoticed(mark) || link === 'network')
				? [silence]
				: []),
		...(isMember && mark.availability !== 'active'
			? [replicas.availability[mark.availability === 'drain' ? 'drain' : 'pause']]
			: []),
		...(mark.troubles ?? []).map((trouble) => [machine.broken[trouble]])
	];
}
