import { isPollRun, nextRun, type PollRun } from '../../../classroom/votes.ts';
import { PageStorage, parseStored } from '../../storage/storage.ts';
import { liveClass } from '../live/lazy.ts';

/** The page's own storage only has a memory in the projector's window, so that it can't change a learner's work. */
const runs = new PageStorage(() => localStorage);

/** Notes what the projector shows of a question, and returns its run. Runs are saved, so that a reload loses no vote. */
export function showPoll(question: string, shown: Parameters<typeof nextRun>[1]): PollRun | undefined {
	if (!liveClass) return undefined;
	const key = `poll.${liveClass}.${question}`;
	const run = nextRun(parseStored(runs.read(key), isPollRun), shown, Date.now());
	if (run) runs.write(key, JSON.stringify(run));
	return run;
}
