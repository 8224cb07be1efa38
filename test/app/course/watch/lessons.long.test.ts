import { expect, it } from 'vitest';
import { planOf } from '../../../../src/app/course/watch/plan.ts';
import { playCues } from '../../../../src/app/course/watch/play-cues.ts';
import { scriptOf } from '../../../../src/app/course/watch/step-script.ts';
import { LessonPlay } from '../../../../src/cli/lessons/play.ts';
import { predictionsOf, solutionOf } from '../../../../src/core/lesson/lesson-types.ts';
import { seemsDone } from '../../../../src/core/lesson/run/step-state.ts';
import { chosen } from '../../../lessons/chosen.ts';
import { courseLesson } from '../../../lessons/course.ts';
import { guidedLessons } from '../../../lessons/guided.ts';
import { byTier, SAMPLES } from '../../../tiers.ts';
import { Guided } from '../../page/state/guided.ts';
import { WorldStage } from './world-stage.ts';

const files = chosen(guidedLessons().files, SAMPLES.watched).filter(({ language }) => language === 'en');
const paces = byTier(['read'], ['read', 'stepped through']);

it.each(files.flatMap((file) => paces.map((pace) => ({ file, id: file.id, pace }))))(
	'$id, $pace: Watch shows every part, and reaches the challenge or the end',
	async ({ file, pace }) => {
		const lesson = courseLesson(file);
		const play = new LessonPlay(lesson);
		const page = new Guided(play);
		const stage = new WorldStage(play.world, pace === 'read');
		for (const [index, step] of lesson.steps.entries()) {
			if (step.challenge) break;
			play.enter(index);
			stage.holds.length = 0;
			const cues = planOf(step);
			const script = scriptOf(step, page, () => Promise.resolve(void (page.notes.measured[step.id] = true)));
			// The page runs a step's tests automatically, so run them here too.
			const isDone = (): boolean => seemsDone(play.runner.state.steps[index]) && play.untilDone();
			expect(await playCues(cues, { ...script, isDone }, stage), step.id).toBe(true);
			page.notes.played[step.id] = true;

			const held = (...kinds: string[]): number[] =>
				stage.holds.flatMap(({ kind, block }) => (kinds.includes(kind) ? block : []));
			const texts = cues.flatMap(({ type, block }) => (type === 'read' || type === 'ask' ? block : []));
			expect.soft(held('text', 'question'), `${step.id}: texts`).toEqual(texts);
			for (const question of predictionsOf(step))
				expect.soft(held('result'), `${step.id}: results`).toContain(step.blocks.indexOf(question));
			expect(cues.flatMap((cue) => (cue.type === 'act' ? cue.actions : []))).toEqual(solutionOf(step));
		}
		expect(stage.refused).toEqual([]);
	}
);
