// A fake fuzzer for capped.long.test.ts. Input 3 hangs, and input 65 runs out of memory.
import { answerQuestions } from './capped.ts';
import type { Note, Question } from '../real/fuzz/play-capped.ts';
import { playGame, type Game } from '../real/fuzz/play.ts';

const hoard: unknown[] = [];
const game: Game = {
	choose: (_, index) => ({ text: `move ${index}` }),
	open: () => ({
		do({ text }) {
			if (text === 'move 3') Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
			while (text === 'move 65') hoard.push(new Array(1_000_000).fill(0));
			return undefined;
		}
	}),
	summary: () => 'nothing else'
};

await answerQuestions<Question, string, Note>((question, note) => {
	playGame(game, {
		...question,
		onMove: (index, text) => note({ index, text }),
		onFailure: (failure) => note({ failure })
	});
	return game.summary();
});
