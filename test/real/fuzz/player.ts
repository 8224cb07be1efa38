// The subprocess in which play-capped.ts runs a fuzzer.
import { answerQuestions } from '../../support/capped.ts';
import { CommandGame } from './command-game.ts';
import type { Note, Question } from './play-capped.ts';
import { playGame } from './play.ts';
import { RequestGame } from './request-game.ts';

await answerQuestions<Question, string, Note>(({ game: name, ...options }, note) => {
	const game = name === 'commands' ? new CommandGame() : new RequestGame();
	playGame(game, {
		...options,
		onMove: (index, text) => note({ index, text }),
		onFailure: (failure) => note({ failure })
	});
	return game.summary();
});
