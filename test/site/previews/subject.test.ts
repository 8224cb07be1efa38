import { expect, it } from 'vitest';
import { commandsOf, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { ingressView } from '../../../src/core/view/ingress/ingress.ts';
import { runningTasks } from '../../../src/core/view/running.ts';
import { findLessons } from '../../../src/site/find-lessons.ts';
import { subjectOf } from '../../../src/site/previews/subject.ts';
import { courseLesson } from '../../course/course.ts';

const { files } = findLessons(['lessons']);
const lessonOf = (id: string): Lesson =>
	courseLesson(files.find(({ path }) => path.includes(id) && path.endsWith('en.md'))!);

it('shows a request in a lesson whose main diagram is Ingress', () => {
	const { diagram, cluster } = subjectOf(lessonOf('access-mesh'))!;
	expect(diagram).toBe('ingress');
	expect(ingressView(cluster, () => 'worker').flight?.status).toBe(200);
});

it('shows the step that a lesson names, before its fault is repaired', () => {
	const { diagram, cluster } = subjectOf(lessonOf('swarm-managers'))!;
	expect([diagram, cluster.leader()]).toEqual(['raft', undefined]);
});

it("never plays a challenge's solution", () => {
	const { preview: _, ...lesson } = lessonOf('first-swarm');
	const first = lesson.steps.findIndex((step) => commandsOf(step).some(({ text }) => text.includes('service create')));
	expect(runningTasks(subjectOf(lesson)!.cluster).size).toBeGreaterThan(1);
	const steps = lesson.steps.map((step, index) => ({ ...step, challenge: index === first }));
	expect(runningTasks(subjectOf({ ...lesson, steps })!.cluster).size).toBe(0);
});

it("stops before an incident's trigger if tasks are running by then", () => {
	const lesson = lessonOf('incident-old-prices');
	const trigger = { type: 'command', node: 'mgr1', text: 'echo trigger' } as const;
	const causes = lesson.incident!.causes.map((cause) => ({ ...cause, history: [trigger], turn: 0 }));
	const { cluster } = subjectOf({ ...lesson, incident: { ...lesson.incident!, causes } })!;
	expect(runningTasks(cluster).size).toBeGreaterThan(1);
	expect(cluster.commands.map(({ line }) => line)).not.toContain(trigger.text);
});

it("hides an incident's errors and settings", () => {
	const { services, tasks } = subjectOf(lessonOf('incident-fine-on-the-laptop'))!.cluster.bestStore()!;
	expect(services.size).toBeGreaterThan(0);
	expect([...services.values()].filter(({ settings }) => settings)).toEqual([]);
	expect([...tasks.values()].filter(({ err }) => err !== '')).toEqual([]);
});
