// Gives tasks and volumes their places in a row or in the panel. In a story, each keeps one seat for all moments.
import type { VolumeMark } from '../../../../core/view/replicas/volumes.ts';
import type { TaskMark } from '../../../../core/view/replicas/replicas.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Box, Extent } from '../layout/boxes.ts';
import { labelAt, mono, sans, widthIn, type Font, type Label, type Tone } from '../layout/labels.ts';
import type { Point } from '../motion.ts';
import type { Density } from './densities.ts';
import type { Emphasis, Size, TaskScene } from './scene.ts';

/** A task or volume with its size. Its labels are relative to its top left corner. */
export interface Item extends Extent {
	key: string;
	labels: Label[];
	/** Items are seated in the order of these numbers. */
	rank: readonly number[];
}

export interface TaskItem extends Item {
	task: TaskMark;
	emphasis: Emphasis;
	hasRing: boolean;
	size: Size;
	/** The centre of the icon for the task's health or its end, if it has one. */
	iconX: number | undefined;
}

export interface VolumeItem extends Item {
	volume: VolumeMark;
}

export interface Seating {
	height: number;
	/** The width of the widest line. */
	width: number;
	seats: ReadonlyMap<string, Box>;
}

const INSET = { left: 10, right: 6, between: 6 };
const ICON = 12;
const NAMED_CELL = { from: 10, height: 13 };
export const CYLINDER = 18;
/** The longest words in a task's box, in px. A longer error is in the task's menu. */
const MAX_WORDS = 190;

/**
 * @param most the widest that the box may be. It drops words until it fits.
 * @param hasVersion false to leave out the task's version
 */
export function taskItem(
	{ task, version, words, emphasis, hasRing, size }: TaskScene,
	usual: Density,
	most: number,
	hasVersion = usual.label === 'name'
): TaskItem {
	const density = size === 'usual' ? usual : { ...usual, ...usual[size] };
	// A plain container has no colour, so only its name says what it is.
	const keepsName = task.isPlain && density.task >= NAMED_CELL.from;
	const { px } = density;
	const height = keepsName ? Math.max(density.task, NAMED_CELL.height) : density.task;
	const item = {
		key: task.id,
		task,
		emphasis,
		hasRing,
		size,
		height,
		rank: [task.isPlain ? 1 : 0, size === 'large' ? 0 : 1, task.order, task.createdAt, task.slot]
	};
	const cell = { ...item, width: height, labels: [], iconX: undefined };
	if (density.label === 'none' && !keepsName) return cell;
	const isBrief = density.label !== 'name';
	const fits = (width: number): boolean => width + INSET.right <= most;
	const names = [...(isBrief && task.slot > 0 ? [] : [task.shortName]), ...(task.slot > 0 ? [String(task.slot)] : [])];
	const left = isBrief ? INSET.left - 2 : INSET.left;
	const fitting = (beside: number): string | undefined =>
		names.find((one) => fits(left + widthIn(one, mono(px)) + beside));
	// An old copy gives up its service's name before the words that say what it is.
	const word = task.copy === 'old' ? words.at(-1) : undefined;
	const name = (word ? fitting(INSET.between + widthIn(word, sans(11, 600))) : undefined) ?? fitting(0);
	if (name === undefined) return cell;

	const labels = [labelAt(name, left, height / 2, mono(px), 'inherit')];
	let end = left + labels[0]!.width;
	const append = (wordings: readonly string[], font: Font, tone: Tone): void => {
		const text = wordings.find(
			(one) => widthIn(one, font) <= MAX_WORDS && fits(end + INSET.between + widthIn(one, font))
		);
		if (!text) return;
		labels.push(labelAt(text, end + INSET.between, height / 2, font, tone));
		end += INSET.between + labels.at(-1)!.width;
	};
	// That a task is pending matters more than its version.
	if (hasVersion && task.state !== 'pending') append([version], mono(11, task.imageAge ? 600 : 500), 'inherit');
	const hasFailed = task.state === 'failed' || task.state === 'rejected' || task.health === 'unhealthy';
	const isOver = task.state === 'complete' || task.state === 'shutdown';
	const hasIcon = (hasFailed || isOver || (task.health !== '' && !isBrief)) && fits(end + ICON + 4);
	const iconX = hasIcon ? end + 4 + ICON / 2 : undefined;
	if (hasIcon) end += ICON + 3;
	if (!isBrief || emphasis === 'subject' || word)
		append(isBrief ? words.slice(-1) : words, sans(11, task.copy ? 600 : 500), hasFailed ? 'bad' : 'inherit');
	return { ...item, width: end + (isBrief ? INSET.right - 2 : INSET.right), labels, iconX };
}

/** Returns true if a task needn't be drawn again. Its `seq` changes with all that the managers know about it. */
export function looksSame(a: TaskItem & Box, b: TaskItem & Box): boolean {
	const [one, other] = [a.task, b.task];
	return (
		a.x === b.x &&
		a.y === b.y &&
		a.width === b.width &&
		a.height === b.height &&
		a.emphasis === b.emphasis &&
		a.hasRing === b.hasRing &&
		a.size === b.size &&
		one.err === other.err &&
		one.copy === other.copy &&
		one.imageAge === other.imageAge &&
		one.stopping === other.stopping &&
		one.seq === other.seq &&
		one.state === other.state &&
		one.desired === other.desired &&
		one.lost === other.lost &&
		one.health === other.health &&
		one.since === other.since &&
		one.startsAt === other.startsAt &&
		one.version === other.version &&
		one.isSolid === other.isSolid &&
		one.isPaused === other.isPaused &&
		a.labels.length === b.labels.length &&
		a.labels.every(({ text }, i) => text === b.labels[i]!.text)
	);
}

export function volumeItem(
	volume: VolumeMark,
	density: Density,
	most: number,
	{ volumes: t }: ClusterTexts
): VolumeItem {
	const { task: height, label } = density;
	const labels: Label[] = [];
	let end = label === 'none' ? height : CYLINDER;
	const names = volume.kind === 'anonymous' ? [t.kind.anonymous, t.anonymous] : [volume.name];
	const append = (wordings: readonly string[], font: Font, tone: Tone): void => {
		const text = wordings.find((one) => end + 4 + widthIn(one, font) + 4 <= most);
		if (text === undefined) return;
		labels.push(labelAt(text, end + (labels.length > 0 ? 6 : 2), height / 2, font, tone));
		end = labels.at(-1)!.x + labels.at(-1)!.width;
	};
	if (volume.loss && label !== 'none') {
		// What has happened to the data matters more than the volume's name.
		const wordings = t.loss[volume.loss.is](volume.content);
		const needed = end + 14 + widthIn(wordings[0]!, sans(11, 600));
		if (label === 'name')
			append(
				names.filter((name) => needed + widthIn(name, mono(11, 500)) <= most),
				mono(11, 500),
				'ink'
			);
		append(label === 'name' ? wordings : wordings.slice(-1), sans(11, 600), 'bad');
	} else if (label === 'name') {
		append(names, mono(11, 500), 'ink');
		append(
			[t.facts(volume), t.content(volume.content)],
			volume.isNew ? sans(11, 600) : sans(11),
			volume.isNew ? 'ink' : 'quiet'
		);
	}
	return { key: `volume ${volume.name}`, volume, width: end + (labels.length > 0 ? 4 : 0), height, labels, rank: [2] };
}

/**
 * Seats the items of all frames from left to right, in lines of at most `width`. A seat is as wide as its item ever
 * gets.
 */
export function seat(frames: readonly (readonly Item[])[], width: number, gap: number): Seating {
	const widest = new Map<string, Item>();
	for (const items of frames)
		for (const item of items) if (item.width > (widest.get(item.key)?.width ?? 0)) widest.set(item.key, item);
	const seats = new Map<string, Box>();
	let [x, y, right, bottom] = [0, 0, 0, 0];
	// Lower items are centred on the one that begins their line.
	let lineHeight = 0;
	for (const item of [...widest.values()].sort(byRank)) {
		if (x > 0 && x + item.width > width) [x, y] = [0, bottom + gap];
		if (x === 0) lineHeight = item.height;
		const down = Math.max(0, Math.floor((lineHeight - item.height) / 2));
		seats.set(item.key, { x, y: y + down, width: item.width, height: item.height });
		right = Math.max(right, x + item.width);
		bottom = Math.max(bottom, y + item.height);
		x += item.width + gap;
	}
	return { width: right, height: bottom, seats };
}

const byRank = (a: Item, b: Item): number => {
	const at = a.rank.findIndex((value, i) => value !== b.rank[i]);
	return at < 0 ? 0 : a.rank[at]! - b.rank[at]!;
};

/** Moves items to their seats. `origin` is the top left corner of the first seat. */
export function seated<Own extends Item>(items: readonly Own[], { seats }: Seating, origin: Point): (Own & Box)[] {
	return items
		.map((item) => {
			const { x, y, width } = seats.get(item.key)!;
			return { ...item, width, x: origin.x + x, y: origin.y + y };
		})
		.sort(byRank);
}
