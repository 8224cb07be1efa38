/** Texts for the "Your turn" box, which describes a task without showing the command. */
export const turn = {
	title: 'Your turn',
	done: 'Done',
	progress: (done: number, all: number): string => `${done} of ${all} done`,
	/** Screen reader announcement when the task is done. */
	finished: (task: string): string => `Done: ${task}`,
	terminal: (machine: string): string => `Open the terminal of ${machine}`,
	file: (file: string, machine: string): string => `Open ${file} on ${machine}`,
	show: { command: 'Show the command', commands: 'Show the commands', change: 'Show the change' },
	hide: { command: 'Hide the command', commands: 'Hide the commands', change: 'Hide the change' }
};

export type TurnTexts = typeof turn;
