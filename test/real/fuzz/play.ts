import { createRng, type Rng } from '../../../src/core/sim/rng.ts';
import { shortestThat } from './shorter.ts';

/** The number of fuzz inputs (moves) in a batch (an act). Each batch runs on a fresh swarm. */
export const ACT_LENGTH = 60;

/** A fuzz target, which generates random inputs (moves) and checks the result of each. */
export interface Game {
	/** Generates a random input. */
	choose(rng: Rng, index: number): Move;
	/** Builds the test swarm for batch number `act`. The same seed and number always give the same swarm. */
	open(seed: string, act: number): Play;
	/** Returns the statistics to print at the end. */
	summary(): string;
}

export interface Move {
	readonly text: string;
}

export interface Play {
	/** Runs one fuzz input. Returns a description of the failure, or undefined if it passed. */
	do(move: Move): string | undefined;
}

export interface PlayOptions {
	seed: number;
	from: number;
	runs: number;
	mostFailures: number;
	onFailure: (text: string) => void;
	/** Called before each fuzz input, including inputs that are replayed to minimize a failure. */
	onMove?: (index: number, text: string) => void;
}

/**
 * Runs the fuzz inputs numbered `from` to `from + runs`. Each batch of ACT_LENGTH inputs gets a fresh swarm that doesn't
 * depend on earlier batches, so a failure can be reproduced in isolation. The swarm is also replaced after a failure.
 */
export function playGame(game: Game, options: PlayOptions): { runs: number; failures: number } {
	const { seed, from, mostFailures } = options;
	const end = from + options.runs;
	let failures = 0;
	let runs = 0;
	for (let act = Math.floor(from / ACT_LENGTH); act * ACT_LENGTH < end && failures < mostFailures; act++) {
		const moves: { index: number; move: Move }[] = [];
		const first = act * ACT_LENGTH;
		for (let index = first; index < Math.min(first + ACT_LENGTH, end); index++) {
			moves.push({ index, move: game.choose(createRng(`${seed} move ${index}`), index) });
		}
		const open = (): Play => game.open(`${seed} act ${act}`, act);
		let play = open();
		let done: Move[] = [];
		for (const { index, move } of moves) {
			if (index >= from) runs++;
			done.push(move);
			const onMove = (): void => options.onMove?.(index, move.text);
			onMove();
			const wrong = play.do(move);
			if (wrong === undefined) continue;
			if (index >= from) {
				failures++;
				const short = shortest(open, done, onMove).map(({ text }) => text);
				options.onFailure(failureText(seed, index, wrong, short));
			}
			play = open();
			done = [];
		}
	}
	return { runs, failures };
}

/** Formats a failure: how to reproduce it, what went wrong, and the moves that led to it. */
export function failureText(seed: number, index: number, wrong: string, moves: readonly string[]): string {
	const lines = moves.map((text) => {
		// Abbreviate long repetitions as ‹text›×count, so that oversized input doesn't fill the screen.
		const short = text.replace(/([^]{1,40}?)\1{20,}/g, (all, part: string) => `‹${part}›×${all.length / part.length}`);
		return `  ${short.replaceAll('\n', '\n  > ')}`;
	});
	return [`--seed ${seed} --from ${index} --runs 1`, wrong, ...lines].join('\n');
}

/** Minimizes a failing list of fuzz inputs, first trying the last input by itself. */
function shortest(open: () => Play, moves: readonly Move[], onMove: () => void): readonly Move[] {
	const fails = (tried: readonly Move[]): boolean => {
		const play = open();
		return tried.some((move, i) => {
			onMove();
			return play.do(move) !== undefined && i === tried.length - 1;
		});
	};
	const last = moves.at(-1)!;
	if (fails([last])) return [last];
	return shortestThat(moves, fails, 1);
}
