import { expect } from 'vitest';
import type { BranchedRecording } from '../../src/app/simulation/session/branched-recording.ts';
import { unpackSession, type SharedSession } from '../../src/app/work/links/link-data.ts';
import { readLink } from '../../src/app/work/links/link.ts';
import { matchesLesson } from '../../src/classroom/progress/unpack.ts';
import { runToEnd } from '../../src/cli/run-to-end.ts';
import { World } from '../../src/common/eager-world.ts';
import { variantOf } from '../../src/core/lesson/incident/variant.ts';
import type { Lesson } from '../../src/core/lesson/lesson-types.ts';
import { attachRunner } from '../../src/core/lesson/run/attach-runner.ts';
import { lessonRecording } from '../../src/core/lesson/run/lesson-recording.ts';
import { takeSnapshot } from '../../src/core/lesson/snapshot/snapshot.ts';
import { PuzzleCopy, unsolved } from '../../src/core/sandbox/puzzle-copy.ts';
import { puzzleIn } from '../../src/core/world/puzzle.ts';
import { COURSE, courseLesson } from '../course/course.ts';
import { summaryOf, type Probe, type Session } from './summary.ts';

/** The virtual time that a probe waits for services that were still starting when the session was stored. */
const PROBE_WAIT_MS = 60_000;

/** Returns a lesson of today's course, in English. */
export const todaysLesson = (id: string): Lesson =>
	courseLesson(COURSE.files.find((file) => file.id === id && file.language === 'en')!);

function variant(id: string, seed: number | undefined): Lesson {
	const lesson = todaysLesson(id);
	return variantOf(lesson, seed ?? lesson.seed);
}

/** Decodes a link that starts with `#/session/`. */
export async function openLink(link: string): Promise<SharedSession> {
	const data = await readLink(link.replace('#/session/', ''));
	return unpackSession(data, (id, seed) => Promise.resolve(lessonRecording(variant(id, seed))));
}

/** Replays a session and its other branches, and checks what they restore. Returns the hash at the recording's end. */
export function expectSession({ recording, branches }: BranchedRecording, expected: Session): string {
	const { variantSays, typed, puzzle, probes = [], branches: otherBranches = [], ...facts } = expected;
	const lesson = recording.lesson ? variant(recording.lesson, recording.seed) : undefined;
	// The page only resumes a session that fits its lesson.
	if (lesson) expect(matchesLesson(recording, lesson)).toBe(true);
	const world = new World(recording);
	const runner = lesson && attachRunner(world, lesson);
	world.sim.runUntil(recording.end);
	const hash = world.sim.trace.hash();

	const restored: Record<string, unknown> = {
		...summaryOf(takeSnapshot(world.view)),
		at: runner && `${lesson.id}/${lesson.steps[runner.state.current]!.id}`,
		era: recording.era,
		inputs: recording.inputs.length
	};
	expect(Object.fromEntries(Object.keys(facts).map((key) => [key, restored[key]]))).toEqual(facts);
	if (variantSays) expect(JSON.stringify(lesson!.steps.map(({ blocks }) => blocks))).toContain(variantSays);
	if (typed)
		expect(recording.inputs.map((input) => (input.type === 'key' ? input.data : '')).join('')).toContain(typed);
	for (const probe of probes) expectProbe(world, probe);
	if (puzzle) expectPuzzle(world, puzzle);

	if (!expected.branches) return hash;
	expect(branches?.others).toHaveLength(otherBranches.length);
	for (const [i, { same, inputs, end }] of branches!.others.entries()) {
		const branch = { ...recording, inputs: [...recording.inputs.slice(0, same), ...inputs], end };
		expectSession({ recording: branch }, otherBranches[i]!);
	}
	return hash;
}

function expectPuzzle(world: World, { symptom, wrong, fix }: NonNullable<Session['puzzle']>): void {
	const test = (): string[] =>
		new PuzzleCopy(unsolved(world.recording())).testFix(world.recording()).flatMap((one) => one?.kind ?? []);
	expect(puzzleIn(world.inputs)?.symptom).toBe(symptom);
	expect(test()).toEqual(wrong);
	runToEnd(world, 'mgr1', fix);
	expect(test()).toEqual([]);
}

function expectProbe(world: World, [machine, command, output]: Probe): void {
	const printed = (): string | undefined => runToEnd(world, machine, command)?.stdout.trim();
	if (printed() === output) return;
	world.sim.runUntil(world.sim.now + PROBE_WAIT_MS);
	expect(printed(), command).toBe(output);
}
