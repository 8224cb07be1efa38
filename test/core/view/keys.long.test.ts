// Tests that every diagram's list keys stay unique throughout a lesson in which a machine rejoins with a new node ID. A
// duplicate key would stop the diagram from rendering.
import { expect, it } from 'vitest';
import { ingressText } from '../../../src/languages/narration/ingress-text.ts';
import { ingressView } from '../../../src/core/view/ingress/ingress.ts';
import { raftView } from '../../../src/core/view/raft/raft.ts';
import { replicasView } from '../../../src/core/view/replicas/replicas.ts';
import { replicasText } from '../../../src/languages/narration/replicas-text.ts';
import { raftText, type TextAlternative } from '../../../src/languages/narration/text-alternative.ts';
import { readLesson } from '../../../src/site/find-lessons.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { guidedLessons } from '../../course/guided.ts';

const { files, course } = guidedLessons();
const lesson = readLesson(
	files.find(({ language }) => language === 'en')!,
	course
);

it('all marks and rows have unique keys throughout a lesson in which a machine leaves and rejoins', () => {
	const play = new LessonPlay(lesson);
	const shapeOf = (name: string): 'manager' | 'worker' =>
		lesson.cluster.machines.find((machine) => machine.name === name)!.role;
	let compared = 0;
	const unique = (what: string, keys: readonly string[]): void => {
		expect(keys, what).toEqual([...new Set(keys)]);
		compared += keys.length;
	};
	for (const [index, step] of lesson.steps.entries()) {
		play.enter(index);
		if (step.solutions[0]) play.attempt(step.solutions[0]);
		play.untilDone();
		const { view } = play.world;
		const replicas = replicasView(view, shapeOf);
		const ingress = ingressView(view, shapeOf);
		const raft = raftView(view, shapeOf);
		unique(
			`${step.id}: nodeRows`,
			replicas.nodeRows.map(({ key }) => key)
		);
		unique(
			`${step.id}: tasks`,
			replicas.nodeRows.flatMap(({ tasks, history }) => [...tasks, ...history].map(({ id }) => id))
		);
		unique(
			`${step.id}: machines with a port`,
			ingress.rows.map(({ machine }) => machine)
		);
		unique(
			`${step.id}: requests`,
			ingress.last.map(({ key }) => key)
		);
		unique(`${step.id}: members`, [
			...raft.managers.map(({ machine }) => machine),
			...raft.workers.map(({ mark }) => mark.machine)
		]);
		const alternatives: TextAlternative[] = [
			replicasText(replicas, 'en'),
			ingressText(ingress, 'en'),
			raftText(raft, 'en')
		];
		for (const { caption, rows } of alternatives.flatMap(({ tables }) => tables))
			unique(
				`${step.id}: ${caption}`,
				rows.map(({ key }) => key)
			);
	}
	console.log(`keys: ${compared} compared in ${lesson.steps.length} steps`);
	expect(compared).toBeGreaterThan(200);
});
