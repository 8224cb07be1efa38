// The start of a machine's row: its icon, its name and the words below it.
import { hasLeft } from '../../../../core/view/has-left.ts';
import { max } from 'd3';
import type { NodeRow } from '../../../../core/view/replicas/replicas.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import { labelAt, linesIn, mono, sans, widthIn, type Font, type Label } from '../layout/labels.ts';

/** The sizes of all rows' heads, in px. */
export interface RowHead {
	/** The icon's radius. */
	r: number;
	/** Where the name starts. */
	x: number;
	/** The name's font size. */
	px: number;
	/** The width of the icon, the name and its subtitle. */
	width: number;
	hasSubtitle: boolean;
}

export interface Subtitle {
	text: string;
	isFault: boolean;
}

const SIZES = {
	large: { r: 10, x: 36, px: 13 },
	medium: { r: 7, x: 27, px: 12 },
	small: { r: 5, x: 20, px: 11 }
} as const;
/** The height of a line of the head. */
export const HEAD_LINE = 13;
/** The least size of a row for a large icon, a medium one and a subtitle. */
const NEEDS = { large: { width: 440, height: 36 }, medium: { height: 21 }, subtitle: { width: 200, height: 29 } };
const MAX_SHARE = 0.45;

const fontOf = ({ isFault }: Subtitle): Font => sans(11.5, isFault ? 600 : 500);

/** Returns the head that rows of this size have. */
export function headFor(
	names: readonly string[],
	width: number,
	height: number,
	{ machine, raft }: ClusterTexts
): RowHead {
	const isLarge = width >= NEEDS.large.width && height >= NEEDS.large.height;
	const size = SIZES[isLarge ? 'large' : height >= NEEDS.medium.height ? 'medium' : 'small'];
	const hasSubtitle = width >= NEEDS.subtitle.width && height >= NEEDS.subtitle.height;
	// Every row has room for the longest usual subtitle, so that an election or a power cut moves nothing.
	const usual = [
		machine.kind.manager,
		machine.stranded.at(isLarge ? 0 : -1)!,
		machine.condition.off,
		raft.subtitles({ role: 'candidate', term: isLarge ? 10 : 0 })[0]!
	];
	const subtitles = hasSubtitle
		? max(usual, (text, i) => widthIn(text, fontOf({ text, isFault: i === 1 || i === 2 })))!
		: 0;
	const longest = max(names, (name) => widthIn(name, mono(size.px))) ?? 0;
	const room = Math.max(subtitles, Math.min(longest, Math.max(60, width * MAX_SHARE - size.x)));
	return { ...size, width: Math.ceil(size.x + room), hasSubtitle };
}

export const nameLines = (name: string, head: RowHead): string[] => linesIn(name, head.width - head.x, mono(head.px));

/**
 * Returns true if a running node can't reach the managers. In a split, that waits until it's marked Down, because it may
 * be the leader that's stranded.
 */
export const isCutOff = ({ mark, link, side }: NodeRow): boolean =>
	link === 'network' && !mark.isStranded && (side < 0 || mark.state === 'down');

/** Returns the words for below a machine's name, best first: what has happened to it, or else its role. */
export function subtitlesOf(node: NodeRow, { machine: t }: ClusterTexts): Subtitle[] {
	const { mark, link } = node;
	const plain = (text: string): Subtitle => ({ text, isFault: false });
	const role = mark.leader && !mark.isStranded ? t.leader : [t.kind[mark.shape]];
	const roles = mark.state === 'none' ? [] : role.map(plain);
	const away = hasLeft({ link, mark }) ? 'left' : mark.isFormer || mark.away === 'cut' ? '' : mark.away;
	const faults = [
		t.conditionOf(mark),
		...(mark.isStranded ? t.stranded : []),
		...(isCutOff(node) ? t.cutOff : []),
		t.away[away]
	].filter(Boolean);
	if (faults.length > 0) return [...faults.map((text) => ({ text, isFault: true })), ...roles];
	if (mark.instead) return [plain(mark.instead === 'joining' ? t.joining : t.away.other), ...roles];
	if (mark.state === 'none') return [plain(t.notInSwarm)];
	return mark.isFormer ? [plain(t.former), ...roles] : roles;
}

/** Returns the first subtitle that fits below a name, if there's room for one. */
export function fittingSubtitle(
	subtitles: readonly Subtitle[],
	name: string,
	head: RowHead,
	height: number
): Subtitle | undefined {
	if (!head.hasSubtitle || (nameLines(name, head).length + 1) * HEAD_LINE > height) return undefined;
	return subtitles.find((one) => widthIn(one.text, fontOf(one)) <= head.width - head.x);
}

/** Lays out a machine's name and subtitle, relative to its row. */
export function headLabels({ mark }: NodeRow, subtitles: readonly Subtitle[], head: RowHead, height: number): Label[] {
	const name = nameLines(mark.machine, head);
	const subtitle = fittingSubtitle(subtitles, mark.machine, head, height);
	const count = name.length + (subtitle ? 1 : 0);
	const middleOf = (line: number): number => height / 2 + (line - (count - 1) / 2) * HEAD_LINE;
	const isAway = mark.state === 'none' || mark.condition !== 'up';
	return [
		...name.map((line, i) => labelAt(line, head.x, middleOf(i), mono(head.px), isAway ? 'quiet' : 'ink')),
		...(subtitle
			? [labelAt(subtitle.text, head.x, middleOf(name.length), fontOf(subtitle), subtitle.isFault ? 'bad' : 'quiet')]
			: [])
	];
}
