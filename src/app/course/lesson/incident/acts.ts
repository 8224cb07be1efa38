import { solutionOf } from '../../../../core/lesson/lesson-types.ts';
import { anySeed } from '../../catalog/incidents.ts';
import type { Session } from '../../../simulation/session/session.svelte.ts';
import type { AppState } from '../../../page/state/app-state.svelte.ts';
import { wordsIn } from './words.ts';

/** Opens the debrief. It has the short route, so that counts as a solution seen. */
export async function giveUp({ walk, saving, lessons }: AppState, session: Session): Promise<void> {
	const { step } = walk.guide;
	if (!(await lessons.maySee(walk.lesson!.id, step.id))) return;
	session.notes.lines[step.id] = solutionOf(step).length;
	await session.time.toNow();
	await session.call('markDebrief');
	saving.keepProgress();
}

export async function tryAnother({ walk, saving, lessons, notices, router, settings }: AppState): Promise<void> {
	const left = saving.lessonKeeper;
	left?.now();
	await router.follow({ page: 'lesson', lesson: walk.lesson!.id, step: String(anySeed()) });
	if (!left || !saving.worlds.get(left.id)) return;
	const { back, ...words } = wordsIn(settings).left;
	notices.note = { tone: 'plain', ...words, action: { text: back, run: () => lessons.switchTo(left.id) } };
}
