// Lays out discovery from left to right: the hosts, the lists that have their addresses, and the managers that read those.
import { sum } from 'd3';
import type {
	DiscoveryBackend,
	DiscoveryEntry,
	DiscoveryHost,
	DiscoveryViewModel
} from '../../../../core/view/classic/discovery.ts';
import type { ClassicTexts } from '../../../../core/view/text/classic.ts';
import type { Box, Extent } from '../layout/boxes.ts';
import { labelAt, linesIn, mono, sans, widthIn, type Font, type Label, type Tone } from '../layout/labels.ts';
import { curved } from '../layout/paths.ts';
import type { Point } from '../motion.ts';

export interface Arrow {
	key: string;
	/** A host registers an address, is refused, or is only named by the list. A manager reads the list. */
	kind: 'registers' | 'refused' | 'named' | 'reads';
	path: string;
	end: Point;
}

interface PlacedBackend extends Box {
	place: DiscoveryBackend;
	labels: Label[];
	entries: (Box & { entry: DiscoveryEntry; labels: Label[] })[];
	readers: { reader: DiscoveryBackend['readers'][number]; at: Point; labels: Label[] }[];
	/** The y coordinate at which a refused address is turned away. */
	refusedAt: number;
}

export interface DiscoveryLayout extends Extent {
	headings: Label[];
	hosts: (Box & { host: DiscoveryHost; labels: Label[] })[];
	places: PlacedBackend[];
	arrows: Arrow[];
}

export const MANAGER_RADIUS = 13;
const TOP = 28;
const GAP = 8;
const LINE = 15;
const ENTRY_HEIGHT = 28;
const NOTE = sans(11.5);

type Texts = ClassicTexts['discovery'];
type Column = Pick<Box, 'x' | 'width'>;

export function discoveryLayout(view: DiscoveryViewModel, width: number, texts: Texts): DiscoveryLayout {
	const isNarrow = width < 620;
	const [margin, between] = isNarrow ? [6, 20] : [18, width / 12];
	const left = { x: margin, width: isNarrow ? 94 : 130 };
	const rightWidth = isNarrow ? 58 : 170;
	const right = { x: width - margin - rightWidth, width: rightWidth };
	const x = left.x + left.width + between;
	const middle = { x, width: right.x - between * (isNarrow ? 0.6 : 1) - x };
	const places: PlacedBackend[] = [];
	let bottom = TOP;
	for (const place of view.places) {
		places.push(placeBackend(place, { ...middle, y: bottom }, right, texts));
		bottom += Math.max(places.at(-1)!.height, place.readers.length * READER_PITCH) + GAP;
	}
	const hosts = view.hosts.map((host, i) => {
		const box = { ...left, y: TOP + i * (42 + GAP), height: 42 };
		const labels = [
			labelAt(host.machine, box.x + 26, box.y + 13, mono(isNarrow ? 11 : 13)),
			labelAt(texts.host[host.state], box.x + 8, box.y + 31, NOTE, 'quiet')
		];
		return { ...box, host, labels };
	});
	const headings = [left, middle, right].flatMap((column, i) => {
		const text = texts.columns[i]!.find((one) => widthIn(one, sans(12, 600)) <= column.width);
		return text ? centred(text, column, 14, sans(12, 600), 'quiet') : [];
	});
	return {
		width,
		height: Math.max(bottom, TOP + sum(hosts, ({ height }) => height + GAP)),
		headings,
		hosts,
		places,
		// Only the current lists have arrows from the hosts, because those of older ones would cross them.
		arrows: [...places.slice(0, view.current).flatMap((place) => arrowsTo(place, hosts)), ...places.flatMap(arrowsFrom)]
	};
}

const centred = (text: string, { x, width }: Column, y: number, font: Font, tone: Tone): Label =>
	labelAt(text, x + (width - widthIn(text, font)) / 2, y, font, tone);

/** The height of a manager with its name and two lines below it. */
const READER_PITCH = 2 * MANAGER_RADIUS + 3 * LINE + GAP;

function placeBackend(place: DiscoveryBackend, box: Column & Point, right: Column, texts: Texts): PlacedBackend {
	const labels: Label[] = [];
	let y = box.y + 6;
	const write = (text: string, font: Font, tone: Tone): void => {
		for (const line of linesIn(text, box.width - 16, font)) {
			labels.push(labelAt(line, box.x + 8, y + LINE / 2, font, tone));
			y += LINE;
		}
	};
	write(texts.title(place), sans(12.5, 600), 'ink');
	// A static list's URL would only repeat its entries.
	if (place.kind !== 'nodes') for (const name of place.names) write(name, mono(11, 500), 'quiet');
	y += 4;
	const entries = place.entries.map((entry) => {
		const row = { x: box.x + 4, y, width: box.width - 8, height: ENTRY_HEIGHT - 3 };
		y += ENTRY_HEIGHT;
		return { ...row, entry, labels: entryLabels(entry, row, texts) };
	});
	if (entries.length === 0 && !place.isStatic) write(texts.noEntries, NOTE, 'quiet');
	const refusedAt = y + LINE / 2;
	if (place.refused) write(texts.refused(place.refused), sans(11.5, 600), 'bad');
	const readers = place.readers.map((reader, i) => {
		const at = { x: right.x + right.width / 2, y: box.y + MANAGER_RADIUS + 4 + i * READER_PITCH };
		const how = linesIn(texts.how(reader), right.width, NOTE);
		const below = (line: number): number => at.y + MANAGER_RADIUS + LINE * (line + 0.6);
		const lines = (how.length <= 2 ? how : []).map((line, n) => centred(line, right, below(n + 1), NOTE, 'quiet'));
		return { reader, at, labels: [centred(reader.machine, right, below(0), mono(12), 'ink'), ...lines] };
	});
	if (readers.length === 0)
		for (const [n, line] of linesIn(texts.nobodyReads, right.width, NOTE).entries())
			labels.push(centred(line, right, box.y + LINE * (n + 1), NOTE, 'quiet'));
	return { ...box, height: y + 3 - box.y, place, labels, entries, readers, refusedAt };
}

/** Returns an entry's address, and at its end what the entry is and when it expires, as far as that fits. */
function entryLabels(entry: DiscoveryEntry, { x, y, width }: Box, texts: Texts): Label[] {
	const address = labelAt(entry.value, x + 6, y + 11.5, mono(12));
	const left = texts.left(entry);
	const notes = entry.isLock ? [`${texts.lock} · ${left}`, `${texts.shortLock} · ${left}`, texts.shortLock] : [left];
	const note = notes.find((one) => address.width + widthIn(one, NOTE) + 16 <= width);
	return note ? [address, labelAt(note, x + width - 6 - widthIn(note, NOTE), y + 11.5, NOTE, 'quiet')] : [address];
}

function arrow(key: string, kind: Arrow['kind'], start: Point, end: Point): Arrow {
	return { key: `${kind} ${key}`, kind, path: curved([start, end])!, end };
}

function arrowsTo({ place, entries, x, refusedAt }: PlacedBackend, hosts: DiscoveryLayout['hosts']): Arrow[] {
	return hosts.flatMap(({ host, x: left, y, width, height }) => {
		const start = { x: left + width, y: y + height / 2 };
		const own = entries.flatMap(({ entry, y: top, height: rowHeight }) => {
			const kind = entry.writer === host.machine ? 'registers' : entry.host === host.machine && 'named';
			const key = `${place.key} ${host.machine} ${entry.key} ${entry.value}`;
			return kind ? arrow(key, kind, start, { x, y: top + rowHeight / 2 }) : [];
		});
		const isRefused = place.refused?.machine === host.machine;
		return isRefused ? [...own, arrow(host.machine, 'refused', start, { x: x - 6, y: refusedAt })] : own;
	});
}

const arrowsFrom = ({ place, readers, x, y, width, height }: PlacedBackend): Arrow[] =>
	readers.map(({ reader, at }) =>
		arrow(
			`${place.key} ${reader.manager}`,
			'reads',
			{ x: x + width, y: Math.min(at.y, y + height - GAP) },
			{ x: at.x - MANAGER_RADIUS - 2, y: at.y }
		)
	);
