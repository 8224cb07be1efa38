/** Texts for the buttons added to a blog post. Each `machines` parameter is a string formatted by `list`. */
export const postButtons = {
	list: (names: readonly string[]): string =>
		names.length > 3 ? `${names.length} machines` : names.join(', ').replace(/, (?=[^,]*$)/, ' and '),
	run: (machines: string): string => `Run on ${machines}`,
	runAgain: 'Run again',
	save: (file: string): string => `Save as ${file}`,
	saveAgain: 'Save again',
	/** Shown after the Save button. */
	on: (machines: string): string => `on ${machines}`,
	choose: 'Choose a machine',
	waiting: 'Waiting…',
	running: (machines: string): string => `Running on ${machines}…`,
	ran: (machines: string): string => `Ran on ${machines}`,
	saved: (file: string): string => `Saved as ${file}`,
	failed: (machines: string): string => `Failed on ${machines}`,
	partlyFailed: (failed: number, all: number, machines: string): string => `${failed} of ${all} failed on ${machines}`,
	failedAsExpected: (machines: string): string => `Failed on ${machines}, as expected`,
	stopped: (machines: string): string => `Stopped on ${machines}`,
	notRun: "Couldn't run",
	offer: (count: number): string =>
		count === 1
			? "This may depend on an earlier block that you haven't run."
			: `This may depend on ${count} earlier blocks that you haven't run.`,
	runEarlier: (count: number): string => (count === 1 ? 'Run that first' : 'Run those first'),
	onlyThis: 'Only this one',
	panel: 'Simulated Docker Swarm cluster',
	toPanel: 'Go to the cluster',
	toPost: 'Back to the post',
	show: 'Show the cluster',
	hide: 'Hide',
	loading: 'Starting the machines…',
	cannotLoad: (site: string): string =>
		`The cluster hasn't loaded from ${site}. Check your connection, then run the block again.`,
	blocked: (site: string): string =>
		`This page's Content Security Policy blocks the cluster. Its author needs to add ${site} to frame-src.`,
	noCode: "Swarmlab can't find any commands to run in this post.",
	noContainer: (selector: string): string =>
		`Swarmlab can't find the post: nothing on this page matches "${selector}".`,
	close: 'Close'
};

export type PostButtonTexts = typeof postButtons;
