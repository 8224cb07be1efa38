// Lays out the machines' rows. From left to right, a row has a name, labels, reservations, tasks and a note.
import { max } from 'd3';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Box } from '../layout/boxes.ts';
import { labelAt, linesIn, mono, sans, widthIn, type Font, type Label } from '../layout/labels.ts';
import type { Point } from '../motion.ts';
import type { Frame, FrameRow } from '../rows/frame.ts';
import { fittingSubtitle } from '../rows/row-head.ts';
import type { Density } from './densities.ts';
import type { Chip, ImagePlacer } from './image-rows.ts';
import { LARGE_METER, meters, type Meter } from './meters.ts';
import type { Note } from './notes.ts';
import { isInTrouble, type RowScene, type Scene, type TaskScene } from './scene.ts';
import { seat, seated, taskItem, volumeItem, type Seating, type TaskItem, type VolumeItem } from './seats.ts';

/** A machine's row. Only its tasks', volumes' and images' positions are absolute, and the rest is relative to its corner. */
export interface PlacedRow extends FrameRow {
	scene: RowScene;
	labels: Label[];
	/** The centre of the tick or cross before the note. */
	sign: (Point & { kind: 'yes' | 'no' }) | undefined;
	meter: Meter | undefined;
	tasks: (TaskItem & Box)[];
	volumes: (VolumeItem & Box)[];
	images: (Chip & Box)[];
}

/** The sizes of one machine's row, which hold in all frames. */
export interface RowPlan {
	/** The height that the row's content needs. */
	height: number;
	/** Lays out the row as it is in one frame. */
	place(scene: Scene, box: FrameRow): PlacedRow;
}

interface RowOptions {
	density: Density;
	texts: ClusterTexts;
	images: ImagePlacer | undefined;
}

/** What a row seats in each of its frames. */
interface Content {
	terseness: number;
	items: Map<RowScene, [TaskItem[], VolumeItem[]]>;
	chips: Chip[];
	seating: Seating;
}

const PAD = 8;
const SIGN = 14;
const LINE = 13;
const METER = { height: 9, least: 40, most: 130, share: 0.18 };
/** The subject's bar stands above the tasks, with its caption, in rows of at least `row` px. */
const ABOVE = { height: LINE + LARGE_METER + 8, row: 68, most: 420 };
/** Rows that are narrower than this many px have neither labels nor reservations. */
const WIDTH_FOR_DETAILS = 200;
/** Labels are left out if the tasks would have fewer px than this. */
const MIN_BODY = 90;
const NOTE_SHARE = { most: 0.5, besideBar: 0.36 };
/** News is left out if the tasks leave it fewer px than this. */
const MIN_NEWS = 40;
/** The width of a version such as 1.27.3, in px. */
const SHORT_VERSION = 42;

/**
 * @param scenes the scenes of a story, or only the present, each with its frame
 * @returns a plan for each row, by its key
 */
export function planRows(scenes: ReadonlyMap<Scene, Frame>, options: RowOptions): Map<string, RowPlan> {
	const { density, texts, images } = options;
	const groups = sameRows(scenes);
	const all = [...groups.values()].flat();
	const {
		head,
		rows: [first]
	} = [...scenes.values()].find(({ rows }) => rows.length > 0) ?? [...scenes.values()][0]!;
	const { width = 0, height: rowHeight = 0 } = first ?? {};
	const hasDetails = width >= WIDTH_FOR_DETAILS && density.label !== 'none';
	const mostLines = Math.max(1, Math.floor((rowHeight - 2) / LINE));
	function isSaid({ subtitles, node }: RowScene): boolean {
		const drawn = fittingSubtitle(subtitles, node.mark.machine, head, rowHeight);
		return drawn === subtitles[0] || drawn?.isFault === true;
	}

	const labelsX = head.width + PAD;
	const resource = all.find(({ node }) => node.reservations)?.node.reservations!.resource;
	const isAboutRoom = [...scenes.keys()].some(({ featured }) =>
		featured.some(({ rules }) =>
			rules.some((rule) => rule.kind === 'reserved' && resource && rule.amount[resource] > 0)
		)
	);
	// Reservations decide nothing for a subject that has none.
	const isOffTopic = !isAboutRoom && [...scenes.keys()].some(({ featured }) => featured.length > 0);
	const hasMeters = hasDetails && resource !== undefined && !isOffTopic;
	const isAbove = hasMeters && isAboutRoom && density.large !== undefined && rowHeight >= ABOVE.row && !images;
	const above = isAbove ? ABOVE.height : 0;
	const meterWidth = hasMeters && !isAbove ? Math.max(METER.least, Math.min(METER.most, width * METER.share)) : 0;
	const labelFont = mono(11, 500);
	const labelLines = ({ labels }: RowScene): RowScene['labels'] =>
		labels.flatMap(({ text, isRead }) => linesIn(text, width / 4, labelFont).map((line) => ({ text: line, isRead })));
	const labelsWidth = max(all.flatMap(labelLines), ({ text }) => widthIn(text, labelFont) + PAD) ?? 0;
	const hasLabels = hasDetails && width - labelsX - labelsWidth - meterWidth >= MIN_BODY;
	const labelsOf = (row: RowScene): RowScene['labels'] => (hasLabels ? labelLines(row).slice(0, mostLines) : []);
	const meterX = labelsX + (hasLabels ? labelsWidth : 0);
	const tasksX = meterX + (meterWidth && meterWidth + PAD);
	const body = width - tasksX - PAD;
	// Large bars end before the widest note, so that all have the same scale.
	const noteShare = isAbove ? NOTE_SHARE.besideBar : NOTE_SHARE.most;
	const hasMessages = all.some((row) => noteOf(row, isSaid(row), texts));
	const barWidth = Math.min(ABOVE.most, hasMessages ? body * (1 - noteShare) - PAD : body);
	const meterOf = meters(
		all,
		isAbove ? { width: barWidth, height: LARGE_METER } : { width: meterWidth, height: METER.height },
		texts
	);

	const mixed = mixedServices(all);
	/**
	 * The versions of a mixed service outlast its tasks' words and names. Any other version is the first to go.
	 * @param terseness from 0 to 2, where only the subject and old copies still have words
	 */
	function itemOf(one: TaskScene, room: number, terseness: number): TaskItem {
		const isMixed = mixed.has(one.task.service);
		const wordsUpTo = isMixed && !isInTrouble(one.task) ? 0 : 1;
		const hasWords = terseness <= wordsUpTo || one.emphasis === 'subject' || one.task.copy === 'old';
		const hasVersion = density.label === 'name' ? isMixed || terseness === 0 : isMixed && terseness === 0;
		return taskItem(hasWords ? one : { ...one, words: [] }, density, room, hasVersion);
	}

	function planOf(frames: RowScene[]): RowPlan {
		const isEmpty = !images && !isAbove && frames.every(({ tasks, node }) => tasks.length + node.volumes.length === 0);
		const notes = new Map(
			frames.map((row) => {
				const note = noteOf(row, isSaid(row), texts);
				return [row, note && fitNote(note, isEmpty ? body : body * noteShare, density, mostLines)];
			})
		);
		const noteWidth = max(notes.values(), (note) => note && note.width + PAD) ?? 0;
		const room = Math.max(density.task, body - noteWidth);
		const lines = max(notes.values(), (note) => note?.lines.length) ?? 1;
		const heightOf = ({ seating }: Content): number => above + (seating.height && seating.height + density.gap);
		function contentOf(terseness: number, chips: Chip[] = []): Content {
			const itemsOf = ({ tasks, node }: RowScene): [TaskItem[], VolumeItem[]] => [
				tasks.map((task) => itemOf(task, room, terseness)),
				node.volumes.map((volume) =>
					volumeItem(volume, terseness < 2 ? density : { ...density, label: 'slot' }, room, texts)
				)
			];
			const items = new Map(frames.map((row) => [row, itemsOf(row)]));
			const all = [...items.values()].map((both) => [...both.flat(), ...chips]);
			return { terseness, items, chips, seating: seat(all, room, density.gap) };
		}
		let bare = contentOf(0);
		while (density.isTerse && bare.terseness < 2 && heightOf(bare) > rowHeight) bare = contentOf(bare.terseness + 1);
		const height = Math.max(heightOf(bare), lines * LINE + 2);
		// Images only get the room that the tasks leave, so that no row grows for them.
		const { mark } = frames[0]!.node;
		const withImages = (mark.isFormer ? undefined : images?.onNode(mark.machine, room))
			?.map((chips) => contentOf(bare.terseness, chips))
			.find((one) => heightOf(one) <= rowHeight && one.seating.width <= room);
		const { items, chips, seating } = withImages ?? bare;

		function place({ rows }: Scene, box: FrameRow): PlacedRow {
			const row = frames.find((one) => rows.includes(one))!;
			const middle = box.height / 2;
			const lineAt = (i: number, count: number): number => middle + (i - (count - 1) / 2) * LINE;
			const used = Math.max(seating.width, isAbove ? barWidth : 0);
			const spare = body - used - PAD;
			const news = row.news && spare >= MIN_NEWS ? fitNote(row.news, spare, density, mostLines) : undefined;
			const note = notes.get(row) ?? (news && news.lines.length > 0 && news.width <= spare ? news : undefined);
			const own = labelsOf(row);
			const [tasks, volumes] = items.get(row)!;
			const origin = { x: box.x + tasksX, y: box.y + Math.round(middle + (above - seating.height) / 2) };
			const { reservations } = row.node;
			const captions = isAbove && reservations ? texts.replicas.reserved(reservations) : [];
			const caption = captions.find((one) => widthIn(one, sans(11)) <= barWidth);
			const free = head.hasSubtitle && row.lacking === 0 && reservations ? texts.replicas.free(reservations) : '';
			const hasFree = free !== '' && widthIn(free, sans(11)) <= meterWidth;
			const meterY = isAbove ? LINE + 5 : Math.round(middle - (hasFree ? METER.height + 2 : METER.height / 2));
			const endX = width - PAD - (note?.width ?? 0);
			// An arrow's label stays as near to its wire as the tasks allow. Verdicts line up, so that they can be compared.
			const noteX = row.traffic && !note?.sign ? Math.min(endX, tasksX + used + PAD) : endX;
			return {
				...box,
				scene: row,
				labels: [
					...own.map(({ text, isRead }, i) =>
						labelAt(text, labelsX, lineAt(i, own.length), isRead ? mono(11) : labelFont, isRead ? 'ink' : 'quiet')
					),
					...(caption ? [labelAt(caption, meterX, 3 + LINE / 2, sans(11), 'quiet')] : []),
					...(hasFree ? [labelAt(free, meterX, middle + 7, sans(11), 'quiet')] : []),
					...(note?.lines ?? []).map((line, i, { length }) =>
						labelAt(line, noteX + (note!.sign ? SIGN : 0), lineAt(i, length), note!.font, note!.tone)
					)
				],
				sign: note?.sign && { kind: note.sign, x: noteX + 5, y: middle },
				meter: hasMeters ? meterOf(row, { x: meterX, y: meterY }) : undefined,
				tasks: seated(tasks, seating, origin),
				volumes: seated(volumes, seating, origin),
				images: seated(chips, seating, origin)
			};
		}
		return { height, place };
	}
	return new Map([...groups].map(([key, frames]) => [key, planOf(frames)]));
}

/** Returns the services whose tasks have different versions, with labels that are short enough to replace a name. */
function mixedServices(rows: readonly RowScene[]): Set<string> {
	const labelled = rows.flatMap(({ tasks }) => tasks.filter(({ version }) => version !== ''));
	const isMixed = (versions: Set<string>): boolean =>
		versions.size > 1 && [...versions].every((one) => widthIn(one, mono(11)) <= SHORT_VERSION);
	return new Set(
		[...Map.groupBy(labelled, ({ task }) => task.service)]
			.filter(([, own]) => isMixed(new Set(own.map(({ version }) => version))))
			.map(([service]) => service)
	);
}

/** Groups the scenes' rows by their keys. */
function sameRows(scenes: ReadonlyMap<Scene, Frame>): Map<string, RowScene[]> {
	const groups = new Map<string, RowScene[]>();
	for (const [scene, frame] of scenes) {
		const own = new Map(scene.rows.map((row) => [row.node, row]));
		for (const { key, node } of frame.rows) groups.set(key, [...(groups.get(key) ?? []), own.get(node)!]);
	}
	return groups;
}

/** @param hasSubtitle true if the row's subtitle is drawn. Otherwise, the note says what has happened to the machine. */
function noteOf(
	{ message, status, subtitles: [subtitle], node }: RowScene,
	hasSubtitle: boolean,
	{ comma }: ClusterTexts
): Note | undefined {
	if (message || !subtitle) return message;
	const isUnusual = subtitle.isFault || node.link === 'none' || node.mark.instead !== undefined;
	const fault = isUnusual && !hasSubtitle ? [[subtitle.text]] : [];
	// A countdown matters more than its cause, which the row's look shows as well.
	const parts = node.downAt === undefined ? [...fault, ...status] : [...status, ...fault];
	if (parts.length === 0) return undefined;
	const isFault = subtitle.isFault || node.mark.state === 'down' || node.mark.troubles !== undefined;
	const short = parts.map((part) => part.at(-1)!);
	const longest = [...fault, ...status].map(([first]) => first).join(comma);
	return {
		wordings: [longest, ...short.map((_, i) => short.slice(0, short.length - i).join(comma))],
		tone: isFault ? 'bad' : 'quiet'
	};
}

interface FittedNote extends Note {
	lines: string[];
	font: Font;
	width: number;
}

/** Chooses the longest wording that fits. Without room for words, only a note's sign is left. */
function fitNote(note: Note, room: number, { px, label }: Density, mostLines: number): FittedNote {
	const font = note.isCommand ? mono(11, 500) : sans(px, note.tone === 'quiet' ? 500 : 600);
	const sign = note.sign ? SIGN : 0;
	const most = Math.min(mostLines, (note.isCommand || note.sign) && label === 'name' ? 3 : 2);
	const isWhole = (lines: string[], text: string): boolean =>
		lines.length === 1 || text.split(/[ \u2e80-\uffef]/).every((word) => widthIn(word, font) <= room - sign);
	const wrapped = note.wordings
		.map((text) => linesIn(text, room - sign, font))
		.filter((lines, i) => isWhole(lines, note.wordings[i]!));
	const shortest = label === 'none' ? [] : (wrapped.at(-1) ?? []);
	const lines = wrapped.find(({ length }) => length <= most) ?? (shortest.length <= mostLines ? shortest : []);
	return { ...note, lines, font, width: sign + (max(lines, (line) => widthIn(line, font)) ?? 0) };
}
