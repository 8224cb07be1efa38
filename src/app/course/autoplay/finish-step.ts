import { solutionOf, type Action, type Lesson } from '../../../core/lesson/lesson-types.ts';
import { playActions, waitForGoals } from '../../../core/lesson/run/player.ts';
import { seemsDone } from '../../../core/lesson/run/step-state.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import type { LessonNotes } from '../../simulation/session/notes.svelte.ts';
import { environmentBefore, missingActions, missingRepairs } from './left-out.ts';
import { leftOver } from './left-over.ts';
import { playInTerminals } from './terminal-machines.ts';

/** What it takes to finish a step; a test has no page. */
export type Walked = Pick<Session, 'stopped' | 'fastForward'> & {
	readonly facts: Pick<Session['facts'], 'lessonState' | 'timeline' | 'cluster'>;
	readonly notes: Pick<LessonNotes, 'played' | 'skipped'>;
};

/**
 * Makes sure that the next step works when a learner leaves this one: plays what they left out, and repairs what they broke
 * for it.
 * @returns whether the machines are where the step ends; otherwise the steps have to be played from the start
 */
export async function finishStep(session: Walked, lesson: Lesson, index: number): Promise<boolean> {
	const step = lesson.steps[index];
	const left = () => leftOver(lesson, index, session.facts);
	const isDone = (): boolean => seemsDone(session.facts.lessonState?.steps[index]) && left().undone.length === 0;
	if (!step || session.stopped) return false;
	const { notes } = session;
	const { timeline, cluster } = session.facts;
	const since = timeline.moments.find(({ kind, text }) => kind === 'step' && text === String(index + 1))?.t ?? 0;
	const faults = timeline.moments.filter(({ kind, t }) => kind === 'fault' && t >= since).map(({ text }) => text);
	const repairs = missingRepairs(step, faults).map((text): Action => ({ type: 'fault', text }));
	if (isDone() && session.facts.lessonState?.steps[index]?.done) {
		await typeActions(session, left().actions);
		return true;
	}
	notes.played[step.id] = true;
	notes.skipped[step.id] = true;
	const missing = missingActions(step, { commands: cluster.commands.filter(({ at }) => at >= since), faults });
	await session.fastForward((stage) =>
		playInTerminals(stage, function* (machines) {
			yield* playActions(missing.length > 0 ? missing : repairs, machines);
			if (yield* waitForGoals(step, isDone, machines)) return;
			// A request may have come too early, for example. Otherwise there's only a new start.
			yield* playActions(solutionOf(step), machines);
			yield* waitForGoals(step, isDone, machines);
		})
	);
	if (!isDone()) return false;
	await typeActions(session, left().actions);
	return true;
}

/** After a jump, which runs commands beside the terminals: what the learner's own shells must know. */
export function bringEnvironment(session: Session, lesson: Lesson, index: number): Promise<void> {
	return typeActions(session, environmentBefore(lesson, index));
}

/** Does these things for the learner, as fast as it goes. */
export async function typeActions(session: Pick<Walked, 'fastForward'>, actions: readonly Action[]): Promise<void> {
	if (actions.length > 0)
		await session.fastForward((stage) => playInTerminals(stage, (machines) => playActions(actions, machines)));
}
