import type { Session } from '../../../simulation/session/session.svelte.ts';

/**
 * Hides an incident's cause until the learner has answered the diagnosis question. Must be called before the incident
 * is marked as ended. The question isn't recorded, so a teacher's replay skips it.
 */
export function askCause({ initial, notes, isUnsolved }: Session): void {
	if (isUnsolved && initial?.lesson?.incident?.diagnoses) notes.diagnosis[initial.lesson.steps[0]!.id] ??= 'asked';
}
