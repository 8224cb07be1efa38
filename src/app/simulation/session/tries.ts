import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import type { LessonState } from '../../../core/lesson/run/runner.ts';
import type { ClusterView } from '../../../core/view/cluster.ts';
import type { Timeline } from './timeline.ts';

interface Played {
	cluster: Pick<ClusterView, 'commands'>;
	timeline: Pick<Timeline, 'moments'>;
	lessonState: LessonState | undefined;
}

/** Counts the commands that the learner ran in each step before reaching its goals, by step ID. */
export function triesOf(
	{ steps }: Pick<Lesson, 'steps'>,
	{ cluster, timeline, lessonState }: Played,
	notes: { played: Readonly<Record<string, true>> }
): Record<string, number> {
	const entries = timeline.moments.filter(({ kind }) => kind === 'step');
	const tries: Record<string, number> = {};
	for (const { at } of cluster.commands) {
		const index = Number(entries.findLast(({ t }) => t <= at)?.text) - 1;
		const id = steps[index]?.id;
		const state = lessonState?.steps[index];
		if (id === undefined || !state || notes.played[id]) continue;
		const reachedAt = state.done ? Math.max(...state.checks.map((check) => check.at ?? 0)) : Infinity;
		if (at <= reachedAt) tries[id] = (tries[id] ?? 0) + 1;
	}
	return tries;
}
