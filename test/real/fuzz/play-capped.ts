import { CappedProcess, type Caps } from '../../support/capped.ts';
import { ACT_LENGTH, failureText, type PlayOptions } from './play.ts';

/** Limits for the fuzzer's subprocess. The memory limit is about half of what a browser tab gets. */
const CAPS: Caps = { megabytes: 1024, seconds: 60 };

export interface Question extends Pick<PlayOptions, 'seed' | 'from' | 'runs' | 'mostFailures'> {
	game: 'commands' | 'requests';
}
export type Note = { index: number; text: string } | { failure: string };

/**
 * Runs `playGame` in a subprocess, so that an input also fails if it exceeds the time or memory limit. After such a
 * failure, the rest of that batch is skipped.
 */
export async function playCapped(
	question: Question,
	onFailure: (text: string) => void,
	player = new CappedProcess<Question, string, Note>(new URL('player.ts', import.meta.url), CAPS)
): Promise<{ runs: number; failures: number; summary: string }> {
	const end = question.from + question.runs;
	const total = { runs: 0, failures: 0, summary: '' };
	const fail = (text: string): void => {
		total.failures++;
		onFailure(text);
	};
	for (let { from } = question; from < end && total.failures < question.mostFailures;) {
		let last = { index: -1, text: '' };
		const rest = { ...question, from, runs: end - from, mostFailures: question.mostFailures - total.failures };
		const outcome = await player.ask(rest, (note) => {
			if ('failure' in note) return fail(note.failure);
			if (note.index >= from && note.index > last.index) total.runs++;
			last = note;
		});
		if ('answer' in outcome) {
			total.summary = from > question.from ? `From ${from} on: ${outcome.answer}` : outcome.answer;
			break;
		}
		if (last.index < 0) throw new Error(`The game didn't begin: ${outcome.failure}`);
		fail(failureText(question.seed, last.index, outcome.failure, [last.text]));
		from = (Math.floor(last.index / ACT_LENGTH) + 1) * ACT_LENGTH;
	}
	player.close();
	return total;
}
