import { pageLanguageOf } from '../../../core/locale/languages.ts';
import { DEFAULT_ERA } from '../../../core/era/era.ts';
import { lessonRecording } from '../../../core/lesson/run/lesson-recording.ts';
import { solutionOf, type Lesson } from '../../../core/lesson/lesson-types.ts';
import { parseLesson } from '../../../core/lesson/parse/parse.ts';
import { skeleton, type SkeletonStep } from '../../../core/lesson/draft/skeleton.ts';
import type { Suggestion } from '../../../core/lesson/draft/suggest.ts';
import { textsIn } from '../../../languages/all.ts';
import type { LessonFile } from '../../../site/find-lessons.ts';
import { emptyTally } from '../checks.ts';
import { lintLesson } from '../lint.ts';
import { LessonPlay } from '../play.ts';
import { readCluster } from './cluster.ts';
import type { FrontMatter } from './front-matter.ts';
import { withoutIdleCommands } from './not-to-run.ts';
import { withOwnValues } from './pasted.ts';
import type { Piece, Warn } from './pieces.ts';
import { withOutages } from './placement.ts';
import { rehearse, type Rehearsal } from './rehearsal.ts';
import { splitIntoSteps, type DraftStep } from './steps.ts';

/** Runs a post's commands, and generates a lesson. Only keeps the goals that are reached with every seed. */
export function draftOf(
	front: FrontMatter,
	written: readonly Piece[],
	file: LessonFile,
	seeds: number,
	warn: Warn
): { text: string; lesson: Lesson } {
	const texts = textsIn(pageLanguageOf(file.language)).authoring;
	const read = (text: string): Lesson => parseLesson(text, file.id, file.language, file.shown, { chapter: '' });
	const settings = { ...front, minutes: 1, era: DEFAULT_ERA };
	const found = readCluster(withoutIdleCommands(withOutages(written, warn), texts.post, warn), warn);
	const pieces = withOwnValues(found, warn);
	for (const [name, ours] of found.renamed)
		if (name !== ours)
			warn(
				written.find((one) => JSON.stringify(one).includes(name))?.line ?? 1,
				`${name} is ${ours} in the lesson's commands.`
			);

	let best: { cluster: string; rehearsal: Rehearsal } | undefined;
	for (const cluster of found.choices) {
		if (best?.rehearsal.failures === 0) break;
		const stage = read(
			skeleton({ ...settings, cluster, steps: [{ id: 'all', title: 'All', prose: '', actions: [] }] })
		);
		const rehearsal = rehearse(stage, pieces, warn);
		if (!best || rehearsal.failures < best.rehearsal.failures) best = { cluster, rehearsal };
	}
	const { cluster, rehearsal } = best!;
	for (const finding of rehearsal.findings) warn(...finding);

	const { intro, steps } = splitIntoSteps(rehearsal.pieces, front.title, texts);
	const note = { when: 'commands.size() > 0 && commands[commands.size() - 1].code != 0', say: texts.post.failed };
	const withChecks = (step: DraftStep): SkeletonStep => ({
		...step,
		checks: goalsOf(step).map((goal) => ({ ...goal, note }))
	});
	const write = (minutes: number): string =>
		skeleton({ ...settings, minutes, cluster, intro, steps: steps.map(withChecks) });
	const minutes = Math.ceil(
		lintLesson(read(write(1)), emptyTally()).steps.reduce((sum, step) => sum + step.minutes, 1)
	);
	// Remove flaky goals one at a time. Each removal changes the timing of later steps, so all seeds must be run again.
	for (;;) {
		const text = write(minutes);
		const lesson = read(text);
		const flaky = findFlakyGoal(lesson, seeds);
		if (!flaky) return { text, lesson };
		const step = steps[flaky.step]!;
		const [{ goal }] = goalsOf(step).splice(flaky.goal, 1) as [Suggestion];
		warn(step.line, `the goal "${goal}" is left out, because it depends on timing or on where Swarm puts a task.`);
	}
}

const goalsOf = ({ goals, runs }: DraftStep): Suggestion[] => (goals.length > 0 ? goals : runs);

/** Returns the first goal that, with some seed, passes before the solution runs or never passes. */
function findFlakyGoal(lesson: Lesson, seeds: number): { step: number; goal: number } | undefined {
	for (let seed = 1; seed <= Math.max(1, seeds); seed++) {
		const play = new LessonPlay(lesson, lessonRecording(lesson, seed));
		for (const [step, state] of play.runner.state.steps.entries()) {
			play.enter(step);
			const early = state.checks.findIndex(({ passed }) => passed);
			if (early >= 0) return { step, goal: early };
			play.attempt({ actions: [...solutionOf(lesson.steps[step]!)] });
			if (!play.untilDone()) return { step, goal: state.checks.findIndex(({ passed }) => !passed) };
		}
	}
	return undefined;
}
