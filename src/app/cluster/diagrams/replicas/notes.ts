// The words at the right end of a row: what a moment says about the machine, in a still or as it happens.
import { isLost, type Arrow, type Moment } from '../../../../core/view/moments/story.ts';
import type { Placement } from '../../../../core/view/reducers/placements.ts';
import type { NodeRow, ReplicasViewModel, TaskMark } from '../../../../core/view/replicas/replicas.ts';
import { isEnded } from '../../../../core/view/task-states.ts';
import { commandText } from '../../../../core/view/text/trace-texts.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Tone } from '../layout/labels.ts';

export interface Note {
	/** Alternatives, longest first. */
	wordings: string[];
	tone: Tone;
	sign?: 'yes' | 'no';
	isCommand?: boolean;
}

/** What a moment sends along a machine's wire. */
export type Traffic = 'to machine' | 'to managers' | 'lost';

/** What a moment says about one row. */
export interface Remark {
	note: Note;
	traffic?: Traffic | undefined;
	/** The task that the note is about. */
	task?: TaskMark;
}

export function verdictOf(
	{ nodes, choice }: Placement,
	nodeId: string,
	task: TaskMark | undefined,
	view: ReplicasViewModel,
	{ replicas: t }: ClusterTexts
): Remark | undefined {
	const finding = nodes.find((one) => one.nodeId === nodeId);
	if (!finding) return undefined;
	const name = view.services.find((one) => one.name === task?.service)?.shortName ?? task?.service ?? '';
	const wordings = t.verdict(finding, choice, name);
	if (finding.refusal) {
		// A bare reason would seem to be about the machine, or about the tasks in its row.
		const isNamed = task && (!choice || view.services.length > 1);
		const named = isNamed ? wordings.map((reason) => t.refusedFor(task.shortName, reason)) : [];
		const brief = isNamed ? [t.refusedBriefly(task.shortName, wordings.at(-1)!)] : [];
		return { note: { wordings: [...named, ...brief, ...wordings], tone: 'bad', sign: 'no' } };
	}
	if (choice?.nodeId !== nodeId) return { note: { wordings, tone: 'quiet' } };
	return { note: { wordings, tone: 'good', sign: 'yes' }, traffic: 'to machine' };
}

/** Returns a moment's arrow or tag for a machine. The leader's end of an arrow is the panel. */
export function remarkOf(
	moment: Moment,
	{ mark }: NodeRow,
	leader: string | undefined,
	texts: ClusterTexts
): Remark | undefined {
	if (mark.isFormer) return undefined;
	const arrow = moment.arrows?.find(({ from, to }) => (to === leader ? from : to) === mark.machine);
	if (arrow) return arrowRemark(arrow, mark.machine, texts);
	const hasTag = moment.tag !== undefined && !moment.tasks?.length && moment.machines?.[0] === mark.machine;
	return hasTag ? { note: tagNote(moment, texts) } : undefined;
}

/** Labels a row's tasks with a tag. */
function tagged(tasks: readonly TaskMark[], tag: string, { replicas }: ClusterTexts): Remark | undefined {
	const [task] = tasks;
	const names = tasks.map(({ shortName }) => shortName);
	return task && { note: { wordings: [replicas.tagged(names, tag), tag], tone: 'ink' }, task };
}

/** Says that a row's tasks are coming or going. The words mean nothing without the names, so there's no short form. */
export function turnover(
	tasks: readonly TaskMark[],
	tag: 'old' | 'new',
	{ replicas: t }: ClusterTexts
): Remark | undefined {
	const [task] = tasks;
	const what = tag === 'old' ? 'replaced' : tasks.every(({ state }) => state === 'running') ? 'started' : 'created';
	const names = tasks.map(({ shortName }) => shortName);
	return task && { note: { wordings: [t.tagged(names, t.turnover[what])], tone: 'ink' }, task };
}

/**
 * Returns what the latest of the recent moments says about a row. Tags name their tasks, and the scheduler's choice has
 * no numbers, because the rows have changed since it counted.
 */
export function newsOf(
	recent: readonly Moment[],
	node: NodeRow,
	drawn: readonly TaskMark[],
	leader: string | undefined,
	texts: ClusterTexts
): Remark | undefined {
	for (const moment of recent.toReversed()) {
		if (moment.diagram !== 'replicas') continue;
		const remark = remarkOf(moment, node, leader, texts);
		const tasks = drawn.filter(({ id }) => moment.tasks?.includes(id));
		const [task] = tasks;
		const choice = moment.isDecision && task?.placement?.choice;
		if (choice) {
			if (isEnded(task.state)) continue;
			const wordings = texts.replicas.chosen(task.shortName, choice);
			return { note: { wordings, tone: 'good', sign: 'yes' }, traffic: 'to machine', task };
		}
		if (task && (moment.tag === 'old' || moment.tag === 'new'))
			return { ...remark, ...turnover(tasks, moment.tag, texts)! };
		const tag = moment.tag ? texts.moments.tags[moment.tag] : remark?.note.wordings.at(-1);
		if (task && tag) return { ...remark, ...tagged(tasks, tag, texts)! };
		if (remark) return remark;
	}
	return undefined;
}

const arrowRemark = (arrow: Arrow, machine: string, { moments, replicas }: ClusterTexts): Remark => ({
	note: {
		wordings: [...(arrow.tasks ? [replicas.stop(arrow.tasks)] : []), moments.arrows[arrow.kind]],
		tone: isLost(arrow) ? 'bad' : 'ink'
	},
	traffic: isLost(arrow) ? 'lost' : arrow.to === machine ? 'to machine' : 'to managers'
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
