/** The sizes of tasks at one level of detail, in px. */
export interface Density {
	/** What a task's box says. 'name' includes its version, and words about anything unusual. */
	label: 'name' | 'slot' | 'none';
	px: number;
	/** The height of a task, and the gap between two. */
	task: number;
	gap: number;
	/** True if a full row leaves out its tasks' versions and words, so that they keep their names. */
	isTerse?: true;
}

/** From the roomiest to the densest. */
export const DENSITIES: readonly Density[] = [
	{ label: 'name', px: 12, task: 24, gap: 5 },
	{ label: 'name', px: 11.5, task: 20, gap: 4 },
	{ label: 'name', px: 11, task: 17, gap: 3 },
	{ label: 'name', px: 11, task: 15, gap: 2, isTerse: true },
	{ label: 'slot', px: 11, task: 15, gap: 2 },
	{ label: 'none', px: 11, task: 10, gap: 2 },
	{ label: 'none', px: 11, task: 5, gap: 1.5 }
];
