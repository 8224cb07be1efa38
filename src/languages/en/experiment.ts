/** Texts for the experiments in lessons. */
export const experiment = {
	title: 'Experiment',
	start: 'Run experiment',
	again: 'Run again',
	stop: 'Stop',
	progress: (done: number, of: number): string => `${done} of ${of} simulations finished`,
	done: (of: number): string => `All ${of} simulations have finished.`,
	stopped: (done: number, of: number): string => `The experiment stopped after ${done} of ${of} simulations.`,
	failed: 'The experiment failed. Check your internet connection, and then run it again.',
	idle: "The experiment runs in separate simulations, so it doesn't affect your swarm.",
	asTable: 'Show as table',
	worlds: 'Simulations',
	range: (least: string, most: string): string => `${least} to ${most}`,
	legend: 'Each dot shows the median of all simulations, and each line runs from the lowest to the highest value.',
	onPaper: (caption: string): string => `You can run this experiment on the web page: ${caption}`,
	kinds: {
		agreement: {
			x: 'Managers',
			y: 'Milliseconds to commit a change',
			series: ['Milliseconds'],
			parameter: 'Delay to the next manager',
			value: (value: number): string => `${value} ms`,
			place: (x: number): string => String(x)
		},
		elections: {
			x: 'Lost messages',
			y: 'Elections started in ten minutes',
			series: ['Elections'],
			parameter: 'Managers',
			value: (value: number): string => String(value),
			place: (x: number): string => `${x} %`
		},
		split: {
			x: 'Managers on each side (left | right)',
			y: 'Successful changes, out of three on each side',
			series: ['Left side', 'Right side'],
			parameter: 'Managers',
			value: (value: number): string => String(value),
			place: (x: number, parameter: number): string => `${x} | ${parameter - x}`
		}
	}
};

export type ExperimentTexts = typeof experiment;
