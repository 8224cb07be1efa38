import { createRng, type Rng } from '../../../src/core/sim/rng.ts';
import { shortestThat } from './shorter.ts';

/** Number of moves on one stage before the next one is built. */
export const ACT_LENGTH = 60;

/** Random moves on a stage, and the checks that follow each of them. */
export interface Game {
	/** Chooses a random move. */
	choose(rng: Rng, index: number): Move;
	/** Builds a stage. The same seed and act always give the same one. */
	open(seed: string, act: number): Play;
	/** Statistics to print at the end. */
	summary(): string;
}

export interface Move {
	readonly text: string;
}

export interface Play {
	/** @returns what went wrong, or undefined */
	do(move: Move): string | undefined;
}

export interface PlayOptions {
	seed: number;
	from: number;
	runs: number;
	mostFailures: number;
	onFailure: (text: string) => void;
	/** Called before each move, and again for each one that's repeated to shorten its failure. */
	onMove?: (index: number, text: string) => void;
}

/**
 * Plays moves `from` to `from + runs`. Every ACT_LENGTH moves share a stage, whose seed depends only on their position, so a
 * failure can be repeated by itself. After a failure, the stage is replaced.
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

/** How to repeat a failure, what went wrong, and the moves that lead to it. */
export function failureText(seed: number, index: number, wrong: string, moves: readonly string[]): string {
	const lines = moves.map((text) => {
		// Oversized input would fill the screen.
		const short = text.replace(/([^]{1,40}?)\1{20,}/g, (all, part: string) => `‹${part}›×${all.length / part.length}`);
		return `  ${short.replaceAll('\n', '\n  > ')}`;
	});
	return [`--seed ${seed} --from ${index} --runs 1`, wrong, ...lines].join('\n');
}

/** The last move if it also fails by itself; otherwise the shortest list that still fails. */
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
