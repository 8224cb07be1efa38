// Breaks a step on purpose, and compares what the page says with what the learner knows they did.
import { chooseBreakage } from '../../../src/cli/lessons/curious/breakages.ts';
import { CuriousLearner } from '../../../src/cli/lessons/curious/curious-learner.ts';
import { TerminalPlay } from '../../../src/cli/lessons/curious/terminal-play.ts';
import type { Obstacle } from '../../../src/core/lesson/guide/finding.ts';
import { formatAction, solutionOf, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { createRng } from '../../../src/core/sim/rng.ts';
import { diagnosis as en } from '../../../src/languages/en/diagnosis.ts';
import { problemText } from '../../../src/languages/narration/problem-text.ts';
import { diagnosis as zh } from '../../../src/languages/zh-CN/diagnosis.ts';

export interface Outcome {
	kind: string;
	/** What the learner did, and what they read last. */
	did: string;
	read: string;
	/** 'harmless' if the step's commands still reach its goals. 'wrong' if the page ever blamed something else. */
	verdict: 'harmless' | 'named' | 'missed' | 'wrong';
	/** True if the page named the cause before the learner ran anything else. */
	isAtOnce: boolean;
}

/** Returns what a notice says about a problem and the input to blame. */
export const noticeText = ({ problem, blame }: Obstacle, texts = en): string =>
	problemText({ chain: problem?.chain ?? [], input: blame?.input }, texts);

export function breakStep(lesson: Lesson, index: number, seed: number): Outcome | undefined {
	const step = lesson.steps[index]!;
	const rng = createRng(`${lesson.id} ${step.id} ${seed}`);
	const play = TerminalPlay.at(lesson, index);
	const learner = new CuriousLearner(play);
	const breakage = chooseBreakage(play.world.view, play.runner.lostFiles!.present, rng);
	if (!breakage) return undefined;
	const { kind, objects, actions } = breakage;
	play.type(actions.slice(0, -1));
	const before = play.facts.timeline.moments.length;
	play.type(actions.slice(-1));
	const input = play.facts.timeline.moments[before];
	const notices = [learner.obstacle()];
	for (const action of solutionOf(step)) {
		play.type([action]);
		notices.push(learner.obstacle());
	}
	notices.push(learner.read(false));
	const isBlocked = !play.untilDone();
	if (isBlocked) notices.push(learner.read(false));

	const texts = lesson.language === 'en' ? en : zh;
	const isRight = ({ problem, blame }: Obstacle): boolean =>
		blame?.input.seq === input?.seq &&
		(!problem || objects.some((name) => problemText({ ...problem, input: undefined }, texts).includes(name)));
	const wrong = notices.find((one) => one?.blame && !isRight(one));
	const last = wrong ?? notices.findLast((one) => one?.blame && one.kind !== 'later');
	return {
		kind,
		did: `${lesson.id}/${step.id} ${seed}: ${actions.map(formatAction).join('; ')}`,
		read: last ? `${last.kind}: ${noticeText(last, texts)}` : learner.note(),
		verdict: wrong ? 'wrong' : !isBlocked ? 'harmless' : last ? 'named' : 'missed',
		isAtOnce: notices[0]?.kind === 'blocking'
	};
}
