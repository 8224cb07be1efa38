import { isPollRun, nextRun, type PollRun } from '../../../classroom/votes.ts';
import { loadValue, saveValue } from '../../storage/storage.ts';
import { liveClass } from '../live/lazy.ts';

/**
 * Notes that the projector shows a question, and returns its run. Runs are saved, so that a reload loses no vote.
 * @param last the run that the slide has, for browsers that can't save anything
 */
export function showPoll(question: string, isVoting: boolean, last: PollRun | undefined): PollRun | undefined {
	if (!liveClass) return undefined;
	const key = `poll.${liveClass}.${question}`;
	const run = nextRun(last ?? loadValue(key, isPollRun), isVoting, Date.now());
	if (run) saveValue(key, run);
	return run;
}
