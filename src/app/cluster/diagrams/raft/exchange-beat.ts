import type { RaftBeat } from '../../../../core/view/slow-motion.ts';
import type { Bubble, PlacedExchange, Way } from './exchange-layout.ts';

/**
 * Returns an exchange as far as a beat of slow motion has got, and the messages that are on their way. The script already
 * knows which messages will be lost, and draws an answer as soon as it has been sent.
 */
export function atBeat(
	{ ways, bubbles }: PlacedExchange,
	beat: RaftBeat
): { ways: Way[]; bubbles: Bubble[]; travelling: Way[] } {
	const upTo = (last: number): Way[] => ways.filter(({ message }) => message.to.column <= last);
	if (beat.is === 'timeout') return { ways: [], bubbles: bubbles.filter(({ column }) => column === 0), travelling: [] };
	if (beat.is === 'ask')
		return {
			ways: upTo(1),
			bubbles: bubbles.filter(({ column }) => column <= 1),
			travelling: ways.filter(({ message }) => message.to.column === 2)
		};
	const answersOf = (machines: readonly string[]): Way[] =>
		ways.filter(({ message: { from } }) => from.column === 2 && machines.includes(from.machine));
	return {
		ways: [...upTo(2), ...answersOf(beat.arrived)],
		bubbles: bubbles.filter(({ look }) => look !== 'failed'),
		travelling: answersOf(beat.from)
	};
}
