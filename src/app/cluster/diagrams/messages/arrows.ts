import type { MessageMark } from '../../../../core/view/messages.ts';
import { between, takeSpot, type Box } from '../layout/boxes.ts';
import type { Point } from '../motion.ts';
import type { TimeScale } from './time-scale.ts';

/** A message as it's drawn. */
export interface Arrow {
	message: MessageMark;
	/** Others like it that would lie on top of it. */
	more: number;
	from: Point;
	/** Its tip, or where it got lost. */
	to: Point;
	/** Where its letter is; undefined if there's no room for it. */
	letter: Point | undefined;
}

/** Room that a letter needs. */
const LETTER = 20;
/** Arrows closer than this can't be told apart. */
const TOUCHING = 3;
/** Where on the way the letter may be; the first is best. */
const PLACES = [0.42, 0.28, 0.6, 0.75];
/** Half of a machine's line. */
const LINE = 3;
/** How much of its way a lost message goes. */
const LOST = 0.55;

/**
 * @param messages oldest first
 * @param xOf where the line of a machine is
 * @returns the arrows from the top down, without letters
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
		if (before && arrow.from.y - before.from.y < TOUCHING) {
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
 * The arrows with their letters, as far as there's room for them.
 * @param labels no letter covers these
 */
export function withLetters(arrows: readonly Arrow[], labels: readonly Box[] = []): Arrow[] {
	let taken = [...labels];
	return arrows.map((arrow) => {
		const { from, to, message } = arrow;
		// A cross stands where the message got lost, or at the machine that refused it.
		const places = message.fate === 'lost' ? [1] : message.fate === 'refused' ? [0.9] : PLACES;
		// The arrows go from the top down, so whatever is above this one is out of the way for good.
		taken = taken.filter(({ y, height }) => y + height > from.y - LETTER);
		const spots = places.map((share) => between(from, to, share));
		return { ...arrow, letter: takeSpot(spots, { width: LETTER, height: LETTER }, taken) };
	});
}
