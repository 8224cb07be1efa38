import type { Setting } from '../../core/lesson/figure/figure.ts';

/** A ready-made class plan for teachers, in one language. Its texts can contain code in backticks. */
export interface ReadyPlan {
	id: string;
	title: string;
	summary: string;
	objectives: string[];
	days: PlanSlot[][];
	homework: { lesson: string; title: string }[];
}

/** A row of the timetable: a lesson, a talk or a break. */
export interface PlanSlot {
	/** The name of the lesson or activity, with a number from its second time in the plan. */
	id: string;
	title: string;
	lesson?: string;
	/** Start time, in minutes since the start of the day's first slot. */
	start: number;
	minutes: number;
	/** The IDs of the steps whose first question the room votes on before the lesson. */
	vote?: string[] | undefined;
	/** The same for after the lesson. Without `vote` and `review`, the room votes on all questions after it. */
	review?: string[] | undefined;
	/** What learners are to do in the sandbox. */
	sandbox?: string | undefined;
	figures: PlanFigure[];
	discuss?: string;
	stuck?: string;
}

export interface PlanFigure {
	id: string;
	caption: string;
	/** URL of the `Figure`. */
	file: string;
	/** What the class is asked before the figure plays. */
	ask?: string;
	/** The settings to play, one after the other. Each only has the controls that differ between them. */
	rounds: Setting[];
	/** True if the plan has no time set aside for the figure, so that the clicker passes it. */
	isOptional?: boolean;
}

/** The ID of the projector's first part, which shows the link to the class. A slot with this ID gives it time. */
export const JOIN = '_join';

/** Returns the IDs of a plan's lessons, including homework, in order and without duplicates. */
export const lessonsOfPlan = ({ days, homework }: ReadyPlan): string[] => [
	...new Set([...days.flat(), ...homework].flatMap(({ lesson }) => lesson ?? []))
];
