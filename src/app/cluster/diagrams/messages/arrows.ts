import type { MessageMark } from '../../../../core/view/raft/messages.ts';
import { between, takeSpot, type Box } from '../layout/boxes.ts';
import type { Point } from '../motion.ts';
import type { TimeScale } from './time-scale.ts';

/** The geometry of a message's arrow. */
export interface Arrow {
	message: MessageMark;
	/** Number of similar messages that were merged into this arrow because they would overlap it. */
	more: number;
	from: Point;
	/** The arrow's tip, or the point at which the message was lost. */
	to: Point;
	/** Position of the letter that shows the message's type, or undefined if it doesn't fit. */
	letter: Point | undefined;
}

/** Width and height of a message's letter icon, in px. */
const LETTER = 20;
/** Similar arrows that are less than this many px apart are merged. */
const MERGE_DISTANCE = 3;
/** Candidate positions for a message's letter, as fractions of the arrow's length, in order of preference. */
const LETTER_POSITIONS = [0.42, 0.28, 0.6, 0.75];
/** Half the width of a machine's vertical line, in px. */
const LINE = 3;
/** Length of a lost message's arrow, as a fraction of the full distance. */
const LOST = 0.55;

/**
 * Computes the messages' arrows, from top to bottom. Their letters are placed later, by `withLetters`.
 * @param messages the messages, oldest first
 * @param xOf returns the x coordinate of a machine's vertical line
 */
export function arrowsOf(
	messages: readonly MessageMark[],
	scale: TimeScale,
	xOf: (machine: string) => number
): Arrow[] {
	const arrows: Arrow[] = [];
	const last = new Map<string, Arrow>();
	for (const message of messages) {
		const arrow = draw(message, scale, xOf);
		const way = `${message.from} ${message.to} ${message.kind}${message.reply} ${message.fate}`;
		const before = last.get(way);
		if (before && arrow.from.y - before.from.y < MERGE_DISTANCE) {
			before.more++;
			continue;
		}
		last.set(way, arrow);
		arrows.push(arrow);
	}
	return arrows;
}

function draw(message: MessageMark, scale: TimeScale, xOf: (machine: string) => number): Arrow {
	const way = Math.sign(xOf(message.to) - xOf(message.from));
	const from = { x: xOf(message.from) + way * LINE, y: scale.yOf(message.sentAt) };
	const tip = { x: xOf(message.to) - way * LINE, y: scale.yOf(message.endsAt) };
	const to = message.fate === 'lost' ? between(from, tip, LOST) : tip;
	return { message, more: 0, from, to, letter: undefined };
}

/**
 * Returns copies of the arrows with their letters positioned. Letters that don't fit are omitted.
 * @param labels areas that the letters must not cover
 */
export function withLetters(arrows: readonly Arrow[], labels: readonly Box[] = []): Arrow[] {
	let taken = [...labels];
	return arrows.map((arrow) => {
		const { from, to, message } = arrow;
		// Put the cross at the point where the message was lost, or next to the machine that refused it.
		const positions = message.fate === 'lost' ? [1] : message.fate === 'refused' ? [0.9] : LETTER_POSITIONS;
		// Arrows are processed from top to bottom, so boxes above this arrow can't cause any more collisions.
		taken = taken.filter(({ y, height }) => y + height > from.y - LETTER);
		const spots = positions.map((share) => between(from, to, share));
		return { ...arrow, letter: takeSpot(spots, { width: LETTER, height: LETTER }, taken) };
	});
}
