/** The sizes of tasks at one level of detail, in px. */
export interface Density {
	/** What a task's box says. 'name' includes its version, and words about anything unusual. */
	label: 'name' | 'slot' | 'none';
	px: number;
	/** The height of a task, and the gap between two. */
	task: number;
	gap: number;
	/** True if a full row leaves out some of its tasks' versions and words, so that they keep their labels. */
	isTerse?: true;
	/** What differs for the subject's tasks, and for those of other services, if the picture has a subject. */
	large?: Pick<Density, 'px' | 'task'>;
	small?: Pick<Density, 'label' | 'px' | 'task'>;
}

const CELL = { label: 'none', px: 11, task: 10 } as const;

/** From the roomiest to the densest. */
export const DENSITIES: readonly Density[] = [
	{ label: 'name', px: 12, task: 24, gap: 5, large: { px: 14, task: 30 }, small: { label: 'name', px: 11, task: 17 } },
	{
		label: 'name',
		px: 11.5,
		task: 20,
		gap: 4,
		large: { px: 13, task: 24 },
		small: { label: 'name', px: 11, task: 16 }
	},
	{ label: 'name', px: 11, task: 17, gap: 3, large: { px: 12, task: 20 }, small: { label: 'name', px: 11, task: 15 } },
	{ label: 'name', px: 11, task: 15, gap: 2, isTerse: true },
	{ label: 'name', px: 11, task: 15, gap: 2, isTerse: true, small: CELL },
	{ label: 'slot', px: 11, task: 15, gap: 2, isTerse: true, small: CELL },
	{ ...CELL, gap: 2 },
	{ label: 'none', px: 11, task: 5, gap: 1.5 }
];
