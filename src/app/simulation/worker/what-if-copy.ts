import { TestLog } from '../../../core/lesson/report/test-log.ts';
import type { Answer, Question } from '../../../core/sandbox/answer.ts';
import { whatIf } from '../../../core/sandbox/what-if.ts';
import { nothingTouched } from '../../../core/view/reducers/actions.ts';
import type { Host } from './host.ts';
import type { Pacer } from './pacer.ts';
import { continueOnCopy } from './test-copy.ts';
import { thinned, type TestFootage } from './test-record.ts';
import type { WorldInstance } from './world-instance.ts';

export interface FilmedAnswer extends Answer {
	footage: TestFootage;
}

export async function answerOnCopy(
	question: Question,
	copy: WorldInstance,
	pacer: Pacer,
	host: Host
): Promise<FilmedAnswer> {
	const log = new TestLog((view) => structuredClone(view));
	const answer = await continueOnCopy(copy, (_, machines) => whatIf(question, machines, log), pacer, host);
	const { start, events } = log.decisive(false)!;
	// The film is about the answer, and not about what the user has last worked on.
	Object.assign(start!, { touched: nothingTouched(), action: undefined });
	return { ...answer, footage: thinned({ start: start!, events }, answer.trial.to) };
}
