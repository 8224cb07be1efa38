import type { OpenGoal } from '../../../classroom/live-protocol.ts';
import { stepTestOf } from '../../simulation/autoplay/step-test.svelte.ts';
import { fixTestOf } from '../../course/lesson/incident/fix-test.svelte.ts';
import type { LessonNavigator } from '../../state/lesson-navigator.svelte.ts';

/** Returns what keeps the learner in the current step, or undefined if nothing does. */
export function openGoalOf({ lesson, session, guide, watch }: LessonNavigator): OpenGoal | undefined {
	if (!lesson || session?.phase !== 'live' || watch || guide.canLeave) return undefined;
	if (lesson.incident) return fixTestOf(session).failure?.passed ?? 'untested';
	const isOpen = (index: number): boolean => !guide.state?.checks[index]?.passed || guide.undone.includes(index);
	const goal = stepTestOf(session).failedGoal ?? guide.goals.find(isOpen);
	if (goal === undefined && guide.isAsked) return 'question';
	// A step can hide its goals until the learner has run a command.
	return goal ?? [...(guide.state?.checks.keys() ?? [])].find(isOpen);
}
