import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import { findStep } from '../../catalog/find-step.ts';
import { readUiState } from './ui-state.ts';
import type { WorldStore } from '../../storage/world-store.ts';

export const hasVariants = ({ incident, project }: Lesson): boolean => !!(incident ?? project);

/**
 * Returns the ID of the saved session to resume for a lesson: this tab's, or else the learner's most recent one.
 * @param wanted if set, the session must be at this step index. Ignored for projects and incidents.
 */
export function worldOfLesson(lesson: Lesson, wanted: number | undefined, worlds: WorldStore): string | undefined {
	const own = worldOfTab(lesson.id);
	const ids = worlds.of(lesson.id).flatMap(({ id, isShared }) => (isShared && id !== own ? [] : id));
	const isLeftThere = (id: string): boolean => {
		const { step = '' } = readUiState(worlds.uiState(id));
		// Up to version 1.22, a session lost its step when the learner switched to another one.
		if (step === '') return wanted === undefined || hasVariants(lesson);
		const { index, isNamed } = findStep(lesson, step);
		// Allow this tab's session to be one step off, in case the browser crashed before saving the last step change.
		return isNamed && (wanted === undefined || hasVariants(lesson) || Math.abs(index - wanted) <= (id === own ? 1 : 0));
	};
	return [...ids.filter((id) => id === own), ...ids].find(isLeftThere);
}

/** Remembers which saved session this tab uses for a lesson, since other tabs may have their own. */
export function rememberTab(lesson: string, world: string): void {
	try {
		sessionStorage.setItem(`swarmlab.${lesson}`, world);
	} catch {
		// Without sessionStorage, the most recent session is resumed instead.
	}
}

/** Makes this tab resume the learner's own session of a lesson, if it was using a shared one. */
export function forgetShared(lesson: string, worlds: WorldStore): void {
	if (worlds.get(worldOfTab(lesson) ?? '')?.isShared) rememberTab(lesson, '');
}

function worldOfTab(lesson: string): string | undefined {
	try {
		return sessionStorage.getItem(`swarmlab.${lesson}`) ?? undefined;
	} catch {
		return undefined;
	}
}
