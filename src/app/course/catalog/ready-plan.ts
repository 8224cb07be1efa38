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
	title: string;
	lesson?: string;
	/** Start time, in minutes since the start of the day's first slot. */
	start: number;
	minutes: number;
	figures: { caption: string; address: string }[];
	discuss?: string;
	stuck?: string;
}

/** Returns the IDs of a plan's lessons, including homework, in order and without duplicates. */
export const lessonsOfPlan = ({ days, homework }: ReadyPlan): string[] => [
	...new Set([...days.flat(), ...homework].flatMap(({ lesson }) => lesson ?? []))
];
