// The machines' addresses, firewall rules and labels, as lines of text in their rows.
import { max, sum } from 'd3';
import type { InterfaceAccess } from '../../../../core/view/ingress/access.ts';
import type { IngressViewModel } from '../../../../core/view/ingress/ingress.ts';
import { labelAt, linesIn, mono, widthIn, type Font, type Label, type Tone } from '../layout/labels.ts';
import type { Frame, FrameRow } from '../rows/frame.ts';
import { linkRoomIn } from './links.ts';
import { LINE, NOTE, STRONG, type IngressTexts } from './columns.ts';

export interface Note {
	text: string;
	font: Font;
	tone: Tone;
}

/** A column of notes, with the lines of each row that has any. */
export interface Notes {
	width: number;
	lines: Map<FrameRow, Note[]>;
}

/** `near` follows the machines' names, and `far` is at the rows' right end, by the private network. */
export type NotePlan = Record<'near' | 'far', Notes>;

/** A note with a lower rank keeps its place longer in a low row. */
type Ranked = Note & { rank: number };

/** A row of this height has room for a line of text above and below a box, at this distance from its middle. */
export const BESIDE_BOX = { row: 70, offset: 24 };
const MAX_WIDTH = 170;
const ADDRESS = mono(11, 500);

/** Summarises an interface's firewall: the open ports of a public interface, or the blocked ports of another. */
export function rulesOf(
	{ network, open, closed, isUfwOnly, isOn }: InterfaceAccess,
	{ access }: IngressTexts
): Ranked[] {
	if (open.length + closed.length === 0) {
		if (isOn) return [{ text: access.on, font: NOTE, tone: 'ink', rank: 2 }];
		return network === 'public' ? [{ text: access.none, font: STRONG, tone: 'ink', rank: 1 }] : [];
	}
	if (network === 'public') return [{ text: access.open(open, isUfwOnly), font: NOTE, tone: 'ink', rank: 1 }];
	return closed.length > 0
		? [{ text: access[network === 'local' ? 'blocks' : 'closed'](closed), font: STRONG, tone: 'bad', rank: 0 }]
		: [{ text: access.swarmOpen, font: NOTE, tone: 'ink', rank: 2 }];
}

/** Returns the ways to show the notes, widest first: at both ends of the rows, only after the names, and not at all. */
export function notePlans({ access, flight }: IngressViewModel, { rows }: Frame, texts: IngressTexts): NotePlan[] {
	const address = (text: string): Ranked => ({ text, font: ADDRESS, tone: 'quiet', rank: 4 });
	const notesOf = ({ node }: FrameRow, networks: readonly string[], isMixed = false): Ranked[] => {
		const { machine, isFormer, address: own } = node.mark;
		const { cards, labels = [] } = access[machine] ?? {};
		const isNear = networks.includes('local');
		if (isFormer || node.isOutside) return [];
		if (!cards) return isNear && own ? [address(own)] : [];
		return [
			...cards
				.filter(({ network }) => networks.includes(network))
				.flatMap((card) => [
					address(card.network === 'local' ? card.address : `${card.name} ${card.address}`),
					...rulesOf(card, texts).map((note) =>
						isMixed && cards.length > 1 ? { ...note, text: `${card.name} ${note.text}` } : note
					)
				]),
			...(isNear ? labels : []).map((text): Ranked => ({ text, font: NOTE, tone: 'ink', rank: 3 }))
		];
	};
	const column = (notes: (row: FrameRow) => Ranked[]): Notes => {
		const lines = rows
			.map(
				(row) => [row, fitting(notes(row), row.height - (flight?.from.machine === '' ? linkRoomIn(row) : 0))] as const
			)
			.filter(([, own]) => own.length > 0);
		const width = max(lines, ([, own]) => max(own, ({ text, font }) => widthIn(text, font))) ?? 0;
		return { width, lines: new Map(lines) };
	};
	const none = column(() => []);
	return [
		{ near: column((row) => notesOf(row, ['public', 'local'])), far: column((row) => notesOf(row, ['private'])) },
		{ near: column((row) => notesOf(row, ['public', 'local', 'private'], true)), far: none },
		{ near: none, far: none }
	];
}

/** Returns the lines of the most important notes that fit into a row, in their original order. */
function fitting(notes: readonly Ranked[], height: number): Note[] {
	const kept = new Map<Ranked, string[]>();
	for (const note of notes.toSorted((a, b) => a.rank - b.rank)) {
		const lines = linesIn(note.text, MAX_WIDTH, note.font);
		if ((sum(kept.values(), ({ length }) => length) + lines.length) * LINE <= height - 2) kept.set(note, lines);
	}
	return notes.flatMap((note) => (kept.get(note) ?? []).map((text) => ({ ...note, text })));
}

/** Returns true if each row has room for its notes above and below a box. */
export const fitsAround = ({ lines }: Notes): boolean =>
	[...lines].every(([{ height }, own]) => height >= BESIDE_BOX.row && own.length <= 2);

/** @param isAround true to leave the middle of each row free for a box */
export const placeNotes = ({ lines }: Notes, x: number, isAround = false): Label[] =>
	[...lines].flatMap(([{ y, height }, own]) =>
		own.map(({ text, font, tone }, i) => {
			const offset = isAround ? (2 * i - 1) * BESIDE_BOX.offset : (i - (own.length - 1) / 2) * LINE;
			return labelAt(text, x, y + height / 2 + offset, font, tone);
		})
	);
