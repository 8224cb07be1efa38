import { answerKey } from '../../../classroom/progress/progress.ts';
import { checksOf, type Step } from '../../../core/lesson/lesson-types.ts';
import { judge } from '../../../core/lesson/questions/judge.ts';
import type { Guide } from '../../page/state/guide.svelte.ts';
import { verdictOf } from '../../page/state/step-activity.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { HEADING } from './plan.ts';
import type { Script } from './play-cues.ts';

/** The minimum time for a step's goals, in virtual ms. Their own limit doesn't include the time for their tests. */
const MIN_WITHIN_MS = 60_000;

/** Returns the script of a lesson's current step, which follows the same guide as a learner. */
export function scriptOf(
	step: Step,
	page: { readonly guide: Guide; readonly session: Pick<Session, 'facts' | 'notes'> },
	measure: Script['measure']
): Script {
	return {
		withinMs: Math.max(MIN_WITHIN_MS, ...checksOf(step).map(({ withinMs }) => withinMs)),
		measure,
		isDone: () => page.guide.isDone,
		isShown: (index) => index === HEADING || page.guide.open.includes(step.blocks[index]!),
		pass(index) {
			const block = step.blocks[index];
			if (block?.type !== 'predict' && block?.type !== 'quiz') return;
			const { notes, facts } = page.session;
			const choice = block.type === 'quiz' ? block.choices.findIndex(({ right }) => right) : -1;
			notes.answers[answerKey(step, block)] ??= { choice, sure: 'fairly', at: facts.past.events.at(-1)?.seq ?? 0 };
		},
		resultOf(index) {
			const block = step.blocks[index];
			if (block?.type === 'quiz') return block.choices.find(({ right }) => right)?.because ?? '';
			if (block?.type !== 'predict') return '';
			const verdict = verdictOf(page.session, step, block);
			if (!verdict) return undefined;
			const { outcome } = judge(block, -1, verdict);
			return outcome ? `${outcome.html} ${outcome.because}` : '';
		}
	};
}
