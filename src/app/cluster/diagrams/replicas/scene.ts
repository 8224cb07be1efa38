// Decides what the Replicas diagram says and what stands out, before anything is measured.
import { isUnnoticed } from '../../../../core/view/machine-mark.ts';
import { isLost, type Arrow, type Moment } from '../../../../core/view/moments/story.ts';
import type { Placement } from '../../../../core/view/reducers/placements.ts';
import { explainedTask, type Occasion } from '../../../../core/view/replicas/explained-task.ts';
import {
	boxesOf,
	type NodeRow,
	type ReplicasViewModel,
	type TaskMark
} from '../../../../core/view/replicas/replicas.ts';
import { isEnded } from '../../../../core/view/task-states.ts';
import { commandText } from '../../../../core/view/text/trace-texts.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Tone } from '../layout/labels.ts';
import { subtitlesOf, type Subtitle } from '../rows/row-head.ts';

/** How an element is drawn in relation to the others. */
export type Emphasis = 'subject' | 'usual' | 'dim';

export interface TaskScene {
	task: TaskMark;
	/** Alternative words to follow the name, longest first. Empty if the task needs none. */
	words: string[];
	emphasis: Emphasis;
}

/** The text at the right end of a row. */
export interface Note {
	/** Alternatives, longest first. */
	wordings: string[];
	tone: Tone;
	sign?: 'yes' | 'no';
	isCommand?: boolean;
}

export interface RowScene {
	node: NodeRow;
	/** The words for below the name, best first. */
	subtitles: Subtitle[];
	tasks: TaskScene[];
	/** The moment's message, or the scheduler's verdict. */
	message: Note | undefined;
	/** What's unusual about the node. */
	status: string[];
	/** What the moment sends along the machine's wire. */
	traffic: 'to machine' | 'to managers' | 'lost' | undefined;
	/** The amount that a waiting task would reserve here, if the node has too little left. */
	lacking: number;
	emphasis: Emphasis;
}

export interface Scene {
	view: ReplicasViewModel;
	rows: RowScene[];
	waiting: TaskScene[];
	/** True if the diagram mustn't say why something is wrong. */
	isAsked: boolean;
	isStill: boolean;
	emphasisOf(serviceId: string): Emphasis;
}

export interface SceneOptions extends Occasion {
	now: number;
	texts: ClusterTexts;
}

/** How long a task stays in view after it was stopped or replaced, in virtual ms. */
const LINGER_MS = 3000;
/** A starting task only gets a word if it stays in one state for this long, in virtual ms. */
const SLOW_MS = 4000;

const isLingering = ({ state, since }: TaskMark, now: number): boolean =>
	state === 'shutdown' && now - since < LINGER_MS;

/** Returns true if the passing of time changes the scene, even without an event. */
export function dependsOnTime({ nodeRows, waiting, now }: ReplicasViewModel): boolean {
	const isTimed = ({ tasks, history }: NodeRow): boolean =>
		tasks.some(({ state }) => state !== 'running' && !isEnded(state)) || history.some((task) => isLingering(task, now));
	return waiting.length > 0 || nodeRows.some(isTimed);
}

export function sceneOf(view: ReplicasViewModel, { now, texts, moment, isAsked = false }: SceneOptions): Scene {
	const named = moment?.tasks ?? [];
	const all = [...view.waiting, ...view.nodeRows.flatMap(({ tasks }) => tasks)];
	const explained = explainedTask(view, { moment, isAsked });
	const machines = new Set(moment?.machines);
	const services = new Set(view.services.flatMap(({ id, name }) => (moment?.services?.includes(id) ? name : [])));
	const isFocused = named.length + machines.size + services.size + (moment?.arrows?.length ?? 0) > 0;

	function taskScene(task: TaskMark): TaskScene {
		const isSubject = task === explained || named.includes(task.id);
		const isRelative = [task.replaces, task.replacedBy].some((other) => other && named.includes(other.id));
		const isInvolved =
			machines.has(task.node) || services.has(task.service) || isRelative || (explained && !isEnded(task.state));
		const tag = moment?.tag && task.id === named[0] ? texts.moments.tags[moment.tag] : '';
		const words = wordsOf(task, now, texts, {
			isFirst: task === explained || task.id === named[0],
			isStill: moment !== undefined,
			tag
		});
		// While the images are listed, a task says which of them it runs.
		const hasDigest = words.length === 0 && view.images !== undefined && task.digest !== '' && task.state === 'running';
		return {
			task,
			words: hasDigest ? [`@${task.digest}`] : words,
			emphasis: isSubject ? 'subject' : isFocused && !isInvolved ? 'dim' : 'usual'
		};
	}

	const leader = view.nodeRows.find(({ mark }) => mark.leader)?.mark.machine;
	const rows = view.nodeRows.map((node): RowScene => {
		const { mark, history, link } = node;
		const own = mark.isFormer ? undefined : mark.machine;
		const drawn = [...boxesOf(node), ...history.filter((task) => isLingering(task, now) || named.includes(task.id))];
		const tasks = drawn.map(taskScene);
		// A global service's task waits on its own node.
		const placement = (!moment && !isAsked && node.tasks.find(isRefused)?.placement) || explained?.placement;
		const verdict = placement && verdictOf(placement, mark.nodeId, explained?.service ?? '', view, texts);
		const arrow = moment?.arrows?.find((one) => farEndOf(one, leader) === own);
		const hasTag = moment?.tag !== undefined && named.length === 0 && moment.machines?.[0] === own;
		const isChosen = verdict?.sign === 'yes';
		const isSubject = isChosen || arrow !== undefined || machines.has(own ?? '');
		const isInvolved =
			verdict || tasks.some(({ emphasis }) => emphasis !== 'dim') || link === 'machine' || link === 'network';
		const refusal = placement?.nodes.find(({ nodeId }) => nodeId === mark.nodeId)?.refusal;
		const isShort = refusal?.filter === 'resources' && refusal.lacks === node.reservations?.resource;
		return {
			node,
			subtitles: subtitlesOf(node, texts),
			tasks,
			message: verdict || (arrow && arrowNote(arrow, texts)) || (hasTag ? tagNote(moment, texts) : undefined),
			status: statusOf(node, texts),
			traffic: isChosen
				? 'to machine'
				: arrow && (isLost(arrow) ? 'lost' : arrow.to === own ? 'to machine' : 'to managers'),
			lacking: isShort ? (explained?.reserved?.[node.reservations!.resource] ?? 0) : 0,
			emphasis: isSubject ? 'subject' : isFocused && !isInvolved ? 'dim' : 'usual'
		};
	});
	const involved = new Set([...services, ...all.flatMap(({ id, service }) => (named.includes(id) ? service : []))]);
	return {
		view,
		rows,
		// A slot without a task is only an empty cell.
		waiting: view.waiting.filter(({ state }) => state !== 'missing').map(taskScene),
		isAsked,
		isStill: moment !== undefined,
		emphasisOf(id) {
			const { name } = view.services.find((service) => service.id === id)!;
			return services.has(name) ? 'subject' : involved.size > 0 && !involved.has(name) ? 'dim' : 'usual';
		}
	};
}

const isRefused = ({ state, placement }: TaskMark): boolean =>
	state === 'pending' && placement?.choice === undefined && placement !== undefined;
/** Returns the machine on whose wire an arrow is drawn. The leader's end is the panel. */
const farEndOf = ({ from, to }: Arrow, leader: string | undefined): string => (to === leader ? from : to);

/** @param isStill true to leave out what the task's look already says, because a still has its own subject */
function isUnusual(
	{ state, stopping, isPlain, health, node, startsAt, since, err }: TaskMark,
	now: number,
	isStill: boolean
): boolean {
	if (isPlain || health === 'unhealthy' || ['lost', 'failed', 'rejected'].includes(state)) return true;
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
	const states = t.states(task, now);
	const last = states.at(-1)!;
	const word = tag.toLowerCase();
	return word === '' || word === last ? states : [`${word}${comma}${last}`, word];
}

function statusOf({ mark, link }: NodeRow, { machine }: ClusterTexts): string[] {
	const isMember = mark.state !== 'none';
	return [
		...(mark.state === 'down' ? ['Down'] : isUnnoticed(mark) || link === 'network' ? [machine.unnoticed] : []),
		...(isMember && mark.availability !== 'active' ? [mark.availability === 'drain' ? 'Drain' : 'Pause'] : []),
		...(mark.troubles ?? []).map((trouble) => machine.broken[trouble])
	];
}

function verdictOf(
	{ nodes, choice }: Placement,
	nodeId: string,
	service: string,
	view: ReplicasViewModel,
	{ replicas: t }: ClusterTexts
): Note | undefined {
	const finding = nodes.find((one) => one.nodeId === nodeId);
	if (!finding) return undefined;
	const name = view.services.find((one) => one.name === service)?.shortName ?? service;
	const wordings = t.verdict(finding, choice, name);
	if (finding.refusal) return { wordings, tone: 'bad', sign: 'no' };
	return choice?.nodeId === nodeId ? { wordings, tone: 'good', sign: 'yes' } : { wordings, tone: 'quiet' };
}

const arrowNote = (arrow: Arrow, { moments }: ClusterTexts): Note => ({
	wordings: [moments.arrows[arrow.kind]],
	tone: isLost(arrow) ? 'bad' : 'ink'
});

function tagNote({ tag, statement }: Moment, { moments }: ClusterTexts): Note {
	const event = 'event' in statement ? statement.event : undefined;
	if (tag !== 'command' || event?.type !== 'command')
		return { wordings: [moments.tags[tag!]], tone: tag === 'down' ? 'bad' : 'ink' };
	const command = commandText(event.line);
	const start = command.split(/ (?=-)/)[0]!;
	return {
		wordings: [`$ ${command}`, `$ ${start} …`, `$ ${start.split(' ').slice(0, 3).join(' ')} …`],
		tone: 'ink',
		isCommand: true
	};
}
