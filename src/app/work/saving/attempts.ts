// Stores the recordings that a learner submits for an assignment. They're separate from saved sessions, which can be
// undone, restarted or evicted.
import type { Attempt } from '../../../core/grading/attempt.ts';
import { editionName } from '../../../core/grading/edition.ts';
import { ownSteps } from '../../../core/grading/own-steps.ts';
import type { Recording } from '../../../core/world/recording.ts';
import { SIMULATION_NAME } from '../../../core/grading/simulation-name.ts';
import { commonPrefixLength } from '../../simulation/session/branches.svelte.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { packAttempt, unpackAttempts, type SavedAttempt } from '../../../classroom/progress/attempts.ts';
import { parseStored } from '../../storage/storage.ts';
import { loadSavedRecording } from '../../../classroom/progress/unpack.ts';
import type { WorldStore } from '../../storage/world-store.ts';

/**
 * The maximum virtual time to submit after the last input. It's enough to show that input's effect, without including
 * hours of idling.
 */
const AFTER_MS = 30_000;

const isAttempts = (value: unknown): value is SavedAttempt[] =>
	Array.isArray(value) && value.every((one: Partial<SavedAttempt> | null) => Array.isArray(one?.done) && one.recording);

/** Returns the saved attempts for a lesson and the learner's assigned seed. */
const savedAttempts = (worlds: WorldStore, lesson: string, seed: number): SavedAttempt[] =>
	parseStored(worlds.attempts(lesson, seed), isAttempts) ?? [];

/** Returns the IDs of the steps that the saved attempts have completed. */
export const recordedSteps = (worlds: WorldStore, lesson: string, seed: number): string[] =>
	savedAttempts(worlds, lesson, seed).flatMap(({ done }) => done);

/** Saves the open lesson's recording as an attempt, if it completes a step that no saved attempt does. */
export function saveSessionAttempt(
	worlds: WorldStore,
	session: Session,
	assigned: (lesson: string) => number | undefined
): void {
	const { initial, facts, notes, phase, playback } = session;
	const { lesson } = initial ?? {};
	const seed = lesson && assigned(lesson.id);
	const state = facts.presentLesson;
	if (!lesson || seed === undefined || !state || phase !== 'live' || playback.status.replaying) return;
	const recording = session.serialize()?.recording;
	if (recording?.seed !== (lesson.seedFixed ? lesson.seed : seed)) return;
	const done = ownSteps(lesson, recording.inputs, state).filter((step) => !notes.played[step]);
	saveAttempt(worlds, lesson.id, seed, {
		recording,
		done,
		edition: editionName(lesson),
		simulation: SIMULATION_NAME,
		at: Date.now()
	});
}

export function saveAttempt(worlds: WorldStore, lesson: string, seed: number, attempt: Attempt): void {
	const saved = savedAttempts(worlds, lesson, seed);
	// Only compare with attempts from the same version of Swarmlab and of the lesson, because older ones may no longer
	// replay.
	const startOf = ({ edition, simulation, recording: { madeBy, era, cluster } }: Attempt | SavedAttempt): string =>
		JSON.stringify([edition, simulation, madeBy, era, cluster]);
	const alike = saved.filter((one) => startOf(one) === startOf(attempt));
	if (attempt.done.every((step) => alike.some(({ done }) => done.includes(step)))) return;
	// Keep attempts from other editions of the lesson, where the same steps may be worth more points.
	const needed = saved.filter(
		({ done, edition }) => edition !== attempt.edition || done.some((step) => !attempt.done.includes(step))
	);
	worlds.saveAttempts(lesson, seed, JSON.stringify([...needed, packAttempt(attempt)]));
}

/** Returns the saved attempts plus the learner's latest session, so that a teacher can see where they got stuck. */
export function attemptsToHandIn(worlds: WorldStore, lesson: string, seed: number): SavedAttempt[] {
	const saved = savedAttempts(worlds, lesson, seed);
	const latest = worlds
		.of(lesson)
		.flatMap(({ id, isShared }) => (isShared ? [] : (loadSavedRecording(worlds, id) ?? [])))
		.find((recording) => recording.seed === seed);
	if (!latest) return saved;
	const { outcome: _, ...recording } = latest;
	const until = (end: number): Recording => ({
		...recording,
		end: Math.max(end, Math.min(latest.end, (latest.inputs.at(-1)?.t ?? 0) + AFTER_MS))
	});
	const continued = saved.findLast((one) => {
		const inputs = unpackAttempts([one])?.[0]?.recording.inputs;
		return (
			inputs &&
			commonPrefixLength(inputs, latest.inputs) === inputs.length &&
			extendsAttempt(one, latest, inputs.length)
		);
	});
	const last = packAttempt({ done: [], ...continued, recording: until(continued?.recording.end ?? 0) });
	return [...saved.filter((one) => one !== continued), last];
}

/**
 * Returns true if the recording adds no input before the attempt's end. Otherwise, it's a different branch with the
 * same first inputs.
 */
const extendsAttempt = ({ recording }: SavedAttempt, { inputs }: Recording, same: number): boolean =>
	(inputs[same]?.t ?? Infinity) >= recording.end;
