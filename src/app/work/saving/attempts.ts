// What a learner hands in for an assignment. Stored simulations get undone, restarted and forgotten, so it's kept beside them.
import type { Attempt } from '../../../core/grading/attempt.ts';
import { editionName } from '../../../core/grading/edition.ts';
import { ownSteps } from '../../../core/grading/own-steps.ts';
import type { Recording } from '../../../core/world/recording.ts';
import { SIMULATION_NAME } from '../../../core/grading/simulation-name.ts';
import { sameInputs } from '../../simulation/session/branches.svelte.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { packAttempt, unpackAttempts, type KeptAttempt } from '../../../classroom/progress/attempts.ts';
import { parsed } from '../storage/storage.ts';
import { keptRecording } from '../../../classroom/progress/unpack.ts';
import type { KeptWorlds } from '../storage/worlds.ts';

/** Virtual time that's handed in after the last input, to show what came of it. A page may have been left open for hours. */
const AFTER_MS = 30_000;

const isAttempts = (value: unknown): value is KeptAttempt[] =>
	Array.isArray(value) && value.every((one: Partial<KeptAttempt> | null) => Array.isArray(one?.done) && one.recording);

/** @param seed what `assignedSeed` gives the learner */
const keptAttempts = (worlds: KeptWorlds, lesson: string, seed: number): KeptAttempt[] =>
	parsed(worlds.attempts(lesson, seed), isAttempts) ?? [];

/** IDs of the steps that a replay is going to confirm. */
export const recordedSteps = (worlds: KeptWorlds, lesson: string, seed: number): string[] =>
	keptAttempts(worlds, lesson, seed).flatMap(({ done }) => done);

/** Keeps the recording of the open lesson, if the learner has done a step in it that no other one has. */
export function keepSession(
	worlds: KeptWorlds,
	session: Session,
	assigned: (lesson: string) => number | undefined
): void {
	const { begun, facts, notes, phase, playback } = session;
	const { lesson } = begun ?? {};
	const seed = lesson && assigned(lesson.id);
	const state = facts.presentLesson;
	if (!lesson || seed === undefined || !state || phase !== 'live' || playback.status.replaying) return;
	const recording = session.kept()?.recording;
	if (recording?.seed !== (lesson.seedFixed ? lesson.seed : seed)) return;
	const done = ownSteps(lesson, recording.inputs, state).filter((step) => !notes.played[step]);
	keepAttempt(worlds, lesson.id, seed, { recording, done, edition: editionName(lesson), simulation: SIMULATION_NAME });
}

export function keepAttempt(worlds: KeptWorlds, lesson: string, seed: number, attempt: Attempt): void {
	const kept = keptAttempts(worlds, lesson, seed);
	// Once Swarmlab or the lesson has changed, the older ones may not replay any more, so doing a step again has to count.
	const startOf = ({ edition, simulation, recording: { madeBy, era, cluster } }: Attempt | KeptAttempt): string =>
		JSON.stringify([edition, simulation, madeBy, era, cluster]);
	const alike = kept.filter((one) => startOf(one) === startOf(attempt));
	if (attempt.done.every((step) => alike.some(({ done }) => done.includes(step)))) return;
	// In another edition, the same steps may be a larger part of the lesson.
	const needed = kept.filter(
		({ done, edition }) => edition !== attempt.edition || done.some((step) => !attempt.done.includes(step))
	);
	worlds.keepAttempts(lesson, seed, JSON.stringify([...needed, packAttempt(attempt)]));
}

/** The kept attempts, and what the learner has tried since, so that a teacher can see where they got stuck. */
export function attemptsToHandIn(worlds: KeptWorlds, lesson: string, seed: number): KeptAttempt[] {
	const kept = keptAttempts(worlds, lesson, seed);
	const latest = worlds
		.of(lesson)
		.flatMap(({ id, isShared }) => (isShared ? [] : (keptRecording(worlds, id) ?? [])))
		.find((recording) => recording.seed === seed);
	if (!latest) return kept;
	const { outcome: _, ...recording } = latest;
	const until = (end: number): Recording => ({
		...recording,
		end: Math.max(end, Math.min(latest.end, (latest.inputs.at(-1)?.t ?? 0) + AFTER_MS))
	});
	const continued = kept.findLast((one) => {
		const inputs = unpackAttempts([one])?.[0]?.recording.inputs;
		return inputs && sameInputs(inputs, latest.inputs) === inputs.length && goesOnAfter(one, latest, inputs.length);
	});
	const last = packAttempt({ done: [], ...continued, recording: until(continued?.recording.end ?? 0) });
	return [...kept.filter((one) => one !== continued), last];
}

/** A branch can have the same inputs, and yet do something else before the goals were reached. */
const goesOnAfter = ({ recording }: KeptAttempt, { inputs }: Recording, same: number): boolean =>
	(inputs[same]?.t ?? Infinity) >= recording.end;
