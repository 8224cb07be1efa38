// Lays out the panel on the left: what the managers want, and the tasks that are waiting for a node.
import { max } from 'd3';
import { settingText } from '../../../../core/view/diagnosis/settings.ts';
import type { MachineMark } from '../../../../core/view/machine-mark.ts';
import type { ServiceBand, SlotCell } from '../../../../core/view/replicas/replicas.ts';
import { timeLeft } from '../../../../core/view/replicas/explained-task.ts';
import { isConstraint } from '../../../../core/view/replicas/rules.ts';
import { byStack, withoutStack } from '../../../../core/view/stacks.ts';
import { refusalsIn } from '../../../../core/view/text/findings.ts';
import { errorText } from '../../../../core/view/text/trace-texts.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import { runningStyle, type TaskStyle } from '../glyphs/task-style.ts';
import type { Box, Extent } from '../layout/boxes.ts';
import { labelAt, mono, sans, widthIn, type Font, type Label } from '../layout/labels.ts';
import type { Point } from '../motion.ts';
import { BUTTON, SCALE_WIDTH } from '../play/controls.ts';
import { DENSITIES } from './densities.ts';
import { isRefused, type Emphasis, type Scene, type Size } from './scene.ts';
import { seat, seated, taskItem, type TaskItem } from './seats.ts';
import { Lines, NOTE_LINE } from '../layout/lines.ts';

export interface PlacedPanel extends Box {
	state: 'led' | 'leaderless' | 'no swarm';
	labels: Label[];
	managers: (Point & { mark: MachineMark })[];
	services: PlacedService[];
}

/** A service in the panel. All positions are absolute. */
export interface PlacedService extends Box {
	band: ServiceBand;
	emphasis: Emphasis;
	/** The height of the bar with the service's colour. */
	swatch: number;
	labels: Label[];
	/** One cell for each replica, and one beside each version's name. Only the former have a `slot`. */
	cells: (Box & { look: TaskStyle; slot?: string })[];
	waiting: (TaskItem & Box)[];
	/** The corner of the room for the service's minus and plus, if it has any. */
	buttons: Point | undefined;
}

export interface PanelPlan extends Extent {
	place(scene: Scene, height: number): PlacedPanel;
}

interface Detail {
	/** Whether a service's cells have lines of their own, or stand beside its name if they fit there. */
	cells: 'below' | 'beside';
	/** Whether to say how a service is doing, and which versions it has. */
	hasNotes: boolean;
	/** True to shorten the note about `docker service ls`, and to leave out why other services are waiting. */
	isBrief?: true;
	/** True if a service with rules says what keeps it from running, even without notes. */
	hasReasons?: true;
	/** How many of the subject's services show their rules. Without a subject, it takes Infinity or a stuck task. */
	ruled: number;
	/** True if a service with constraints leaves out its other rules. */
	isTerse?: true;
	/** True to only count the services that are complete and aren't the subject. */
	isFolded?: true;
	line: number;
	gap: number;
	/** The index of the waiting tasks' density. */
	tasks: number;
	/** The ID of the service whose cells leave room for its buttons. */
	scaled?: string | undefined;
}

/** From the roomiest to the densest. The subject's rules and reasons are the last to go. */
const DETAILS: readonly Detail[] = [
	{ cells: 'below', hasNotes: true, ruled: Infinity, line: 18, gap: 10, tasks: 1 },
	{ cells: 'below', hasNotes: true, ruled: 9, line: 18, gap: 6, tasks: 2 },
	{ cells: 'beside', hasNotes: true, ruled: 9, line: 16, gap: 4, tasks: 2 },
	{ cells: 'beside', hasNotes: true, ruled: 9, line: 15, gap: 1, tasks: 3 },
	{ cells: 'beside', hasNotes: true, isBrief: true, ruled: 9, line: 15, gap: 1, tasks: 3 },
	{ cells: 'beside', hasNotes: false, hasReasons: true, ruled: 9, line: 15, gap: 1, tasks: 3 },
	{ cells: 'beside', hasNotes: false, hasReasons: true, ruled: 9, line: 14, gap: 0, tasks: 5 },
	{ cells: 'beside', hasNotes: false, hasReasons: true, ruled: 9, isTerse: true, line: 14, gap: 0, tasks: 5 },
	{ cells: 'beside', hasNotes: false, ruled: 9, isTerse: true, line: 14, gap: 0, tasks: 5 },
	{ cells: 'beside', hasNotes: false, ruled: 9, isTerse: true, line: 13, gap: 0, tasks: 6 },
	{ cells: 'beside', hasNotes: false, ruled: 9, isTerse: true, isFolded: true, line: 13, gap: 0, tasks: 6 },
	{ cells: 'beside', hasNotes: false, ruled: 9, isTerse: true, isFolded: true, line: 12, gap: 0, tasks: 7 },
	{ cells: 'beside', hasNotes: false, ruled: 1, isTerse: true, line: 13, gap: 0, tasks: 6 },
	{ cells: 'beside', hasNotes: false, ruled: 0, line: 14, gap: 0, tasks: 5 },
	{ cells: 'beside', hasNotes: false, ruled: 0, line: 13, gap: 0, tasks: 6 },
	{ cells: 'beside', hasNotes: false, ruled: 0, line: 13, gap: 0, tasks: 7 }
];

/** A service's own level of detail, which depends on whether it's the subject. */
interface Card extends Detail {
	size: Size;
	hasRules: boolean;
}

/** @param isStuck true if a task of the service fits nowhere */
function cardOf(detail: Detail, service: string, featured: readonly string[], isStuck: boolean): Card {
	if (featured.length === 0)
		return { ...detail, size: 'usual', hasRules: detail.ruled === Infinity || (isStuck && detail.ruled > 0) };
	const rank = featured.indexOf(service);
	if (rank >= 0) return { ...detail, size: 'large', hasRules: rank < detail.ruled };
	const line = Math.min(detail.line, 15);
	return { ...detail, size: 'small', hasRules: false, cells: 'beside', hasNotes: false, line };
}

/** The room for the bar with a service's colour, before its name. */
const SWATCH = 9;
/** The size of the sheet's folded corner. */
export const FOLD = 9;
const MANAGER = 15;
/** In a narrower panel, all services have the short form of their count. */
const LONG_COUNTS_FROM = 120;
const CELL = { below: 12, beside: 9, gap: 3 };
/** A service with more replicas than this has one long bar instead of cells. */
const MAX_CELLS = 40;
/** The most waiting tasks of one service that show their names. Beyond that, they only show their slots. */
const MAX_NAMED = 8;
const SLOTS = DENSITIES.findIndex(({ label }) => label === 'slot');
const CELLS = DENSITIES.findIndex(({ label }) => label === 'none');
/** The settings that the rules and the scheduler's verdicts explain. */
const PLACEMENT_KEYS = ['constraints', 'max_replicas_per_node', 'reservations'];

/**
 * Returns the most detailed panel that fits into `box`, or else the lowest.
 * @param scaled the ID of the service that should have room for its minus and plus
 */
export function planPanel(scenes: readonly Scene[], box: Box, texts: ClusterTexts, scaled?: string): PanelPlan {
	let plan: PanelPlan | undefined;
	for (const detail of DETAILS) {
		plan = planWith({ ...detail, scaled }, scenes, box, texts);
		if (plan.height <= box.height) break;
	}
	return plan!;
}

function planWith(detail: Detail, scenes: readonly Scene[], box: Box, texts: ClusterTexts): PanelPlan {
	const pad = box.width < 130 || detail.gap < 4 ? 6 : 10;
	const inner = { x: box.x + pad, width: box.width - 2 * pad };
	const headOf = (scene: Scene): Head => head(scene, new Lines(inner.x, inner.width, box.y + pad - 2), detail, texts);
	let y = max(scenes, (scene) => headOf(scene).bottom)! + detail.gap / 2;

	const bands = new Map(scenes.flatMap(({ view }) => view.services.map((band) => [band.id, band] as const)));
	const featured = [...new Set(scenes.flatMap((scene) => scene.featured.map(({ name }) => name)))];
	// A story's moment can be about any service.
	const canFold = detail.isFolded && scenes.every(({ isStill }) => !isStill) && featured.length > 0;
	const isComplete = ({ name, running, wanted }: ServiceBand): boolean =>
		running >= wanted && !scenes[0]!.waiting.some(({ task }) => task.service === name);
	const listed = [...bands.values()].filter((band) => !canFold || featured.includes(band.name) || !isComplete(band));
	const stacks = byStack(listed).map(({ stack, services }, i) => {
		const title = new Lines(inner.x, inner.width, y);
		const isNamed = stack !== '' && detail.hasNotes;
		if (isNamed) title.add(`${texts.replicas.stack} ${stack}`, sans(11), 'quiet', { height: NOTE_LINE + 2 });
		else if (i > 0 && detail.hasNotes) title.add(texts.replicas.noStack, sans(11), 'quiet', { height: NOTE_LINE + 2 });
		y = title.y;
		const places = services.map((service) => {
			const top = y;
			const isStuck = scenes.some(({ view }) =>
				view.waiting.some((task) => task.service === service.name && isRefused(task))
			);
			const card = cardOf(detail, service.name, featured, isStuck);
			const name = isNamed ? withoutStack(service) : service.shortName;
			const crowd = max(scenes, ({ waiting }) => waiting.filter(({ task }) => task.service === service.name).length)!;
			const density = DENSITIES[Math.max(detail.tasks, crowd > MAX_CELLS ? CELLS : crowd > MAX_NAMED ? SLOTS : 0)]!;
			const frames = new Map(
				scenes.flatMap((scene) => {
					const band = scene.view.services.find(({ id }) => id === service.id);
					if (!band) return [];
					const waiting = scene.waiting.filter(({ task }) => task.service === band.name);
					const items = waiting.map((task) => taskItem(task, density, inner.width - SWATCH));
					return [
						[
							scene,
							{
								band,
								items,
								...summary(asListed(band), name, scene, new Lines(inner.x, inner.width, top), card, texts)
							}
						] as const
					];
				})
			);
			const seating = seat(
				[...frames.values()].map(({ items }) => items),
				inner.width - SWATCH,
				density.gap
			);
			const seatsY = max(frames.values(), ({ bottom }) => bottom)! + (seating.height && 4);
			const notesY = seatsY + (seating.height && seating.height + 3);
			const notesOf = (scene: Scene, band: ServiceBand): Lines => {
				const lines = new Lines(inner.x, inner.width, notesY);
				const pending = scene.waiting.filter(({ task }) => task.service === band.name && task.state === 'pending');
				if (card.hasNotes && pending.some(({ words }) => words.length === 0))
					lines.add(texts.replicas.pending(pending.length), sans(11, 600), 'ink', { indent: SWATCH });
				const noNode = detail.hasNotes && noNodeNote(band, scene, card, texts);
				if (noNode) lines.add(noNode, sans(11), 'bad', { indent: SWATCH });
				if (card.hasNotes || (card.hasReasons && card.hasRules))
					for (const [text, font] of problemsOf(band, scene, card, texts))
						lines.add(text, font, 'bad', { indent: SWATCH });
				return lines;
			};
			const bottom = max(frames, ([scene, { band }]) => notesOf(scene, band).y)!;
			y = bottom + detail.gap;
			return (scene: Scene): PlacedService[] => {
				const own = frames.get(scene);
				if (!own) return [];
				const { band, cells, items, buttons } = own;
				const labels = [...own.labels, ...notesOf(scene, band).labels];
				const waiting = seated(items, seating, { x: inner.x + SWATCH, y: seatsY });
				return [
					{
						...inner,
						y: top,
						height: bottom - top,
						band,
						swatch: own.bottom - top - 3,
						emphasis: scene.emphasisOf(band.id),
						labels,
						cells,
						buttons,
						waiting
					}
				];
			};
		});
		return { stack, title: title.labels, places };
	});

	const more = new Lines(inner.x, inner.width, y);
	if (listed.length < bands.size)
		more.add(`+${bands.size - listed.length}`, sans(11), 'quiet', { height: detail.line, indent: SWATCH });

	return {
		width: box.width,
		height: more.y - detail.gap + (detail.hasNotes ? Math.max(pad, FOLD) : pad) - box.y,
		place(scene, height) {
			const { inSwarm, isOld, services } = scene.view;
			const { labels, managers } = headOf(scene);
			const shown = stacks.filter(({ stack }) => services.some((band) => band.stack === stack));
			return {
				...box,
				height,
				state: !inSwarm ? 'no swarm' : isOld ? 'leaderless' : 'led',
				labels: [...labels, ...shown.flatMap(({ title }) => title), ...more.labels],
				managers,
				services: shown.flatMap(({ places }) => places.flatMap((place) => place(scene)))
			};
		}
	};
}

type Head = Pick<PlacedPanel, 'labels' | 'managers'> & { bottom: number };

/** Lays out the title and an icon for each manager, which shows that the panel belongs to all of them. */
function head({ view, isAsked }: Scene, lines: Lines, detail: Detail, { replicas: t }: ClusterTexts): Head {
	const height = detail.line + 2;
	const font = sans(detail.hasNotes ? 12 : 11, 600);
	if (!view.inSwarm) {
		lines.add(view.abandoned.length > 0 ? t.noManagers : t.noSwarm, font, 'quiet', { height });
		return { labels: lines.labels, managers: [], bottom: lines.y };
	}
	const marks = view.nodeRows
		.map(({ mark }) => mark)
		.filter(({ shape, state, isFormer }) => shape === 'manager' && state !== 'none' && !isFormer);
	const icons = marks.length * MANAGER;
	const titles = t.wanted(marks.length);
	const fitting = (width: number): string | undefined => titles.find((title) => widthIn(title, font) <= width);
	const title =
		(detail.cells === 'beside' && fitting(lines.width - icons - 2)) || fitting(lines.width) || titles.at(-1)!;
	const isBeside = widthIn(title, font) + 2 + icons <= lines.width;
	const isBelow = !isBeside && detail.hasNotes && icons <= lines.width;
	const top = lines.y;
	lines.add(title, font, 'ink', { height });
	const first = isBeside ? { x: lines.x + lines.width - icons + 2, y: top } : { x: lines.x, y: lines.y };
	if (isBelow) lines.y += height;
	const managers = (isBeside || isBelow ? marks : []).map((mark, i) => ({
		mark,
		x: first.x + (i + 0.5) * MANAGER,
		y: first.y + height / 2
	}));
	const trouble = view.hasLostQuorum ? t.noQuorum : view.isOld && t.leaderless;
	if (trouble) lines.add(trouble[detail.hasNotes && !isAsked && lines.width > 90 ? 0 : 1]!, sans(11, 600), 'bad');
	const bottom = lines.y;
	// This line takes no room, because it's only there while no service needs any.
	if (view.services.length === 0) lines.add(t.noServices, sans(11), 'quiet', { height: NOTE_LINE + 2 });
	return { labels: lines.labels, managers, bottom };
}

const lookOf = (slot: SlotCell): TaskStyle =>
	slot.running ? runningStyle(slot) : slot.state === 'complete' ? 'done' : 'ghost';

/** Returns a service as the managers list it. The panel is theirs, so it doesn't know what they haven't noticed. */
function asListed(band: ServiceBand): ServiceBand {
	if (!band.isUnnoticed) return band;
	const slots = band.slots.map((slot) => ({ ...slot, running: slot.state === 'running' }));
	return { ...band, slots, running: slots.filter(({ running }) => running).length };
}

/** Lays out a service's name, its count, its cells and the progress of its update. */
function summary(
	band: ServiceBand,
	name: string,
	scene: Scene,
	lines: Lines,
	detail: Card,
	{ replicas: t, images }: ClusterTexts
): Pick<PlacedService, 'labels' | 'cells' | 'buttons'> & { bottom: number } {
	const px = detail.hasNotes ? 12 : 11;
	const room = lines.width - SWATCH;
	const isLarge = detail.size === 'large' && detail.hasNotes && widthIn(name, mono(14)) <= room / 2;
	const isSmall = detail.size === 'small';
	const [nameFont, countFont] = [mono(isLarge ? 14 : px, isSmall ? 500 : 600), sans(px, 600)];
	const tone = isSmall ? 'quiet' : 'ink';
	const spelledOut = detail.cells === 'below' && band.mode === 'replicated' && !band.isUnnoticed ? [t.run(band)] : [];
	const doubt = isDoubtful(band, scene) && !detail.hasNotes ? '?' : '';
	// A small card has no line of its own for the word.
	const isUnsaid =
		isSmall &&
		scene.waiting.some(
			({ task, words }) => task.service === band.name && task.state === 'pending' && words.length === 0
		);
	const counts = [...(isUnsaid ? [t.countPending(band)] : spelledOut), ...t.counts(band)]
		.slice(lines.width < LONG_COUNTS_FROM ? -1 : 0)
		.map((one) => one + doubt);
	const count = counts.find((one) => widthIn(name, nameFont) + 4 + widthIn(one, countFont) <= room) ?? counts.at(-1)!;
	const countWidth = widthIn(count, countFont);
	const isNameLong = widthIn(name, nameFont) + 4 + countWidth > room;
	lines.add(name, nameFont, tone, { height: detail.line, indent: SWATCH });
	const { x, width } = lines.labels.at(-1)!;
	const right = lines.x + lines.width;
	if (isNameLong && x + width + 4 + countWidth > right) lines.y += detail.line;
	const middle = lines.y - detail.line / 2;
	const finished = band.slots.filter(({ state }) => state === 'complete').length;
	const isShort = band.running + finished < band.wanted && !band.mode.endsWith('-job');
	lines.labels.push(
		labelAt(count, right - countWidth, middle, countFont, isShort ? 'bad' : band.isUnnoticed ? 'quiet' : tone)
	);

	const cells: PlacedService['cells'] = [];
	const size = CELL[detail.cells];
	const pitch = size + CELL.gap;
	// The buttons come right below the name, so that they stay where they are while the cells multiply.
	const buttons =
		detail.cells === 'below' && detail.scaled === band.id ? { x: right - SCALE_WIDTH, y: lines.y + 1 } : undefined;
	const isBesideButtons = buttons !== undefined && room >= SCALE_WIDTH + 4 * pitch;
	const cellRoom = isBesideButtons ? room - SCALE_WIDTH - 4 : room;
	if (buttons) lines.y += isBesideButtons ? (BUTTON - size) / 2 : BUTTON + 4;
	const cellAt = (slot: SlotCell, at: Point): void =>
		void cells.push({ ...at, width: size, height: size, look: lookOf(slot), slot: slot.key });
	if (detail.cells === 'beside') {
		const from = right - countWidth - 4 - band.slots.length * pitch;
		if (!isNameLong && !isSmall && from >= x + width + 6)
			band.slots.forEach((slot, i) => cellAt(slot, { x: from + i * pitch, y: middle - size / 2 }));
	} else if (band.slots.length > MAX_CELLS) {
		let from = lines.x + SWATCH;
		const looks = Map.groupBy(band.slots, lookOf);
		for (const look of ['solid', 'running', 'done', 'ghost'] as const) {
			const share = (cellRoom * (looks.get(look)?.length ?? 0)) / band.slots.length;
			if (share > 0) cells.push({ x: from, y: lines.y + 1, width: share, height: size, look });
			from += share;
		}
		lines.y += pitch;
	} else {
		const perLine = Math.max(1, Math.floor((cellRoom + CELL.gap) / pitch));
		band.slots.forEach((slot, i) =>
			cellAt(slot, { x: lines.x + SWATCH + (i % perLine) * pitch, y: lines.y + 1 + Math.floor(i / perLine) * pitch })
		);
		lines.y += Math.ceil(band.slots.length / perLine) * pitch;
	}
	if (buttons) lines.y = Math.max(lines.y, buttons.y + BUTTON + 2);

	const copies = scene.rows.flatMap(({ tasks }) =>
		tasks.filter(({ task }) => task.copy === 'old' && task.service === band.name)
	);
	if (copies.length > 0 && detail.hasNotes)
		lines.add(t.oldCopies(copies.length), sans(11, 600), 'bad', { indent: SWATCH });
	if (detail.hasNotes && !scene.hidesReasons && scene.view.images?.pinned.includes(band.name))
		lines.add(images.pinned, sans(11, 600), 'ink', { indent: SWATCH });
	const rules = detail.isTerse && band.rules.some(isConstraint) ? band.rules.filter(isConstraint) : band.rules;
	for (const rule of detail.hasRules ? rules : [])
		lines.add(t.rule(rule), sans(detail.ruled === Infinity ? 12 : 11), 'ink', {
			indent: SWATCH,
			height: detail.gap > 1 ? NOTE_LINE + 2 : Math.min(NOTE_LINE, detail.line)
		});

	if (band.update && detail.hasNotes) {
		const isPaused = band.update.state.endsWith('paused');
		lines.y += 2;
		const nextIn = timeLeft(band.update.nextAt, scene);
		const countdown = nextIn > 0 && t.nextIn(nextIn).find((one) => widthIn(one, sans(11, 600)) <= room);
		const { image, isRollback } = band.update;
		const wanted = band.slots[0]?.wantedVersion ?? '';
		const aim = band.slots.find(({ version }) => version === wanted)?.difference;
		const settings = image === '' ? (`${isRollback ? 'old' : 'new'} settings` as const) : undefined;
		const states = t.updateStates(band.update, wanted && t.versionName(wanted, settings ?? aim));
		const state = states.find((one) => widthIn(one, sans(11, 600)) <= room) ?? states.at(-1)!;
		const said = !countdown ? [state] : detail.cells === 'below' ? [state, countdown] : [countdown];
		for (const text of said) lines.add(text, sans(11, 600), isPaused ? 'bad' : 'ink', { indent: SWATCH });
		const versions = Map.groupBy(
			band.slots.filter(({ running, version }) => running && version !== ''),
			({ version, difference }) => t.versionName(version, difference)
		);
		for (const [version, slots] of detail.cells === 'below' ? versions : []) {
			cells.push({
				x: lines.x + SWATCH,
				y: lines.y + 3,
				width: CELL.beside,
				height: CELL.beside,
				look: lookOf(slots[0]!)
			});
			lines.add(`${slots.length} × ${version}`, mono(11, 500), 'quiet', {
				indent: SWATCH + CELL.beside + 5,
				height: NOTE_LINE + 2
			});
		}
	}
	return { labels: lines.labels, cells, buttons, bottom: lines.y };
}

/** Returns true if a service's count may be out of date. Without a leader, nobody records that a task has stopped. */
const isDoubtful = ({ isUnnoticed, running }: ServiceBand, { view }: Scene): boolean =>
	isUnnoticed || (view.isOld && running > 0);

/** Says that no node suits a service's task. The rows give the subject's reasons, so only a small card has its own. */
function noNodeNote(
	{ name }: ServiceBand,
	scene: Scene,
	card: Card,
	{ replicas: t }: ClusterTexts
): string | undefined {
	const { view, isAsked, isStill, hidesReasons } = scene;
	const task = view.waiting.find(
		({ service, state, placement, err }) =>
			service === name && state === 'pending' && (placement ? !placement.choice : err.startsWith('no suitable node'))
	);
	if (!task || isAsked || isStill || (card.isBrief && card.size === 'small')) return undefined;
	if (hidesReasons) return t.noNode([]);
	if (card.size !== 'small') return task.placement && t.noNode([]);
	const findings = task.placement?.nodes ?? [];
	const allowed = findings.filter((one) => refusalsIn(one).every(({ filter }) => filter !== 'constraint'));
	const reasons = (allowed.length > 0 ? allowed : findings).map((one) => t.verdict(one, undefined, name).at(-1)!);
	const only = allowed.length === 1 && view.nodeRows.find(({ mark }) => mark.nodeId === allowed[0]!.nodeId);
	return t.noNode(only ? [t.tagged([only.mark.machine], reasons[0]!)] : [...new Set(reasons)].slice(0, 2));
}

/** Returns what keeps a service from running, unless the rows say so. */
function problemsOf(
	band: ServiceBand,
	scene: Scene,
	{ hasRules, hasNotes, isBrief }: Card,
	{ replicas: t }: ClusterTexts
): [text: string, Font][] {
	const { hidesReasons, isStill, view } = scene;
	const unexplained = view.waiting.filter(({ service, placement }) => service === band.name && !placement);
	const reasons = [
		...(band.fullNetwork ? [t.full(band.fullNetwork)] : []),
		...new Set(unexplained.map(({ err }) => errorText(err)).filter(Boolean))
	];
	const hasVerdicts = view.waiting.some(({ service, placement }) => service === band.name && placement);
	const settings = band.settings.filter(({ key }) => !(hasVerdicts || hasRules) || !PLACEMENT_KEYS.includes(key));
	const miscounts = band.counted && hasNotes && !isStill ? [(isBrief ? t.countedBriefly : t.counted)(band)] : [];
	return [
		...(hidesReasons ? [] : settings).map((setting): [string, Font] => [settingText(setting), mono(11, 500)]),
		...[
			...(hasNotes && isDoubtful(band, scene) ? [t.asListed] : []),
			...(hidesReasons ? [] : reasons),
			...miscounts
		].map((text): [string, Font] => [text, sans(11)])
	];
}
