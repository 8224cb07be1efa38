import type { Seat, Step } from '../../../classroom/live-protocol.ts';

const STUCK = { minutes: 5, commands: 10 };

export interface RoomLesson {
	id: string;
	title: string;
	steps: readonly { id: string; title: string }[];
	/**
	 * Expected duration, if the lesson is an incident. Incidents always take many commands, so only time is used to
	 * detect stuck learners.
	 */
	incidentMinutes?: number;
}

interface Person {
	seat: string;
	name: string;
	state: 'stuck' | 'working' | 'done';
	minutes: number;
	commands: number;
}

/** The learners who are on the same step. */
interface Group extends Step {
	lessonTitle: string;
	title: string;
	index: number;
	people: Person[];
}

/** Groups learners by their current step, in course order. Stuck learners come first in each group. */
export function groupByStep(seats: readonly Seat[], lessons: readonly RoomLesson[], now: number): Group[] {
	return lessons.flatMap((lesson) => {
		const inLesson = seats.filter(({ work }) => work.at?.lesson === lesson.id);
		return lesson.steps.flatMap(({ id: step, title }, index) => {
			const people = inLesson
				.filter(({ work }) => work.at?.step === step)
				.map((seat) => personOf(seat, lesson, step, now))
				.sort((a, b) => Number(b.state === 'stuck') - Number(a.state === 'stuck'));
			return people.length > 0 ? { lesson: lesson.id, step, lessonTitle: lesson.title, title, index, people } : [];
		});
	});
}

function personOf({ seat, work, since }: Seat, { id, incidentMinutes }: RoomLesson, step: string, now: number): Person {
	const progress = work.lessons[id];
	const minutes = Math.max(0, Math.floor((now - since) / 60_000));
	const commands = progress?.tries?.[step] ?? 0;
	const isSlow = incidentMinutes ? minutes >= incidentMinutes : minutes >= STUCK.minutes || commands >= STUCK.commands;
	const isDone = progress?.done.includes(step) || progress?.skipped?.includes(step);
	return { seat, name: work.name, state: isDone ? 'done' : isSlow ? 'stuck' : 'working', minutes, commands };
}
