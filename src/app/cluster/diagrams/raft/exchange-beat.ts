import type { Stage } from '../../../../core/view/moments/travel.ts';
import type { RaftBeat } from '../../../../core/view/slow-motion.ts';
import type { PlacedExchange, Way } from './exchange-layout.ts';

/** An exchange as far as it has got, and the messages that are on their way. */
export interface PartialExchange extends Pick<PlacedExchange, 'ways' | 'bubbles'> {
	travelling: Way[];
}

/** Returns an exchange while all the messages of one stage are on their way. */
export const atStage = ({ ways, bubbles }: PlacedExchange, stage: Stage): PartialExchange => ({
	ways: ways.filter(({ message }) => message.to.column < stage),
	bubbles: bubbles.filter(({ column }) => column < stage),
	travelling: ways.filter(({ message }) => message.to.column === stage)
});

/**
 * Returns an exchange as far as a beat of slow motion has got. The script already knows which messages will be lost, and
 * draws an answer as soon as it has been sent.
 */
export function atBeat(exchange: PlacedExchange, beat: RaftBeat): PartialExchange {
	const { ways, bubbles } = exchange;
	if (beat.is === 'timeout') return { ways: [], bubbles: bubbles.filter(({ column }) => column === 0), travelling: [] };
	if (beat.is === 'ask') return atStage(exchange, 2);
	const answersOf = (machines: readonly string[]): Way[] =>
		ways.filter(({ message: { from } }) => from.column === 2 && machines.includes(from.machine));
	return {
		ways: [...atStage(exchange, 3).ways, ...answersOf(beat.arrived)],
		bubbles: bubbles.filter(({ look }) => look !== 'failed'),
		travelling: answersOf(beat.from)
	};
}
