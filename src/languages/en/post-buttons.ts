/** Texts for the buttons added to a blog post. Each `machines` parameter is a string formatted by `list`. */
export const postButtons = {
	list: (names: readonly string[]): string =>
		names.length > 3 ? `${names.length} machines` : names.join(', ').replace(/, (?=[^,]*$)/, ' and '),
	run: (machines: string): string => `Run on ${machines}`,
	runAgain: 'Run again',
	/** The button of a block that was running when the page was closed. */
	goOn: 'Continue',
	save: (file: string): string => `Save as ${file}`,
	saveAgain: 'Save again',
	/** Shown after the Save button. */
	on: (machines: string): string => `on ${machines}`,
	choose: 'Choose a machine',
	automatic: 'Automatic',
	asking: 'Waiting for your answer',
	waiting: 'Waiting…',
	running: (machines: string): string => `Running on ${machines}…`,
	ran: (machines: string): string => `Ran on ${machines}`,
	saved: (file: string): string => `Saved as ${file}`,
	failed: (machines: string): string => `Failed on ${machines}`,
	partlyFailed: (failed: number, all: number, machines: string): string => `${failed} of ${all} failed on ${machines}`,
	failedAsExpected: (machines: string): string => `Failed on ${machines}, as expected`,
	stopped: (machines: string): string => `Stopped on ${machines}`,
	/** The status of a block that was running when the page was closed. */
	started: (machines: string): string => `Started on ${machines}`,
	partlyStarted: (started: number, all: number): string => `Interrupted after ${started} of ${all}`,
	notRun: "Couldn't run",
	partlyRun: (skipped: number, all: number): string => `${skipped} of ${all} didn't run`,
	remarks: {
		already: 'Already done',
		unneeded: 'Not needed here',
		unsimulated: 'Not simulated',
		shown: 'Failed, as in the post',
		unanswered: 'Not run: nothing chosen',
		missing: 'Not run: nothing fits'
	},
	/** One of the `remarks` that only applies to some of a block's commands. */
	share: (remark: string, count: number, all: number): string => `${remark} (${count} of ${all} commands)`,
	installed: 'Docker is installed and set up',
	installedWhat:
		"The simulated machines come with Docker, so you don't need to create or prepare them, or log in to a registry.",
	skipped: 'This step was skipped',
	unsimulatedWhat:
		"Swarmlab has skipped a command that it doesn't simulate, so your cluster may differ from the post's.",
	shortened: 'Skipped a part',
	shortenedWhat: "Swarmlab doesn't simulate a part of this command. The terminal shows what ran.",
	replaced: (written: string, real: string): string => `Replaced ${written} with ${real}.`,
	kinds: {
		container: 'container',
		task: 'task',
		node: 'node',
		service: 'service',
		network: 'network',
		secret: 'secret',
		config: 'config',
		stack: 'stack'
	},
	which: (kind: string, written: string): string => `Which ${kind} do you want to use for ${written}?`,
	skip: 'Skip this command',
	notJoined: (machines: string, count: number): string =>
		`The post expects ${machines} to be in the swarm by now, but ${count === 1 ? "it hasn't" : "they haven't"} joined.`,
	join: (count: number): string => (count === 1 ? 'Join it first' : 'Join them first'),
	noSwarm: (machine: string): string => `This command needs a swarm, but ${machine} isn't in one.`,
	init: 'Start a swarm first',
	runAnyway: 'Run anyway',
	seriesStart: 'Start of this series',
	continues: "This page continues a series. It uses the cluster from the earlier pages, which you haven't run.",
	runFirstPage: 'Run the first page for me',
	noFirstPage: "The first page's commands can't be loaded from here. Run them on that page, then come back.",
	toStart: 'Go to the first page',
	byItself: 'Run this page by itself',
	inSeries: 'Part of a series',
	partOf: (name: string): string =>
		`The pages of the series "${name}" share one cluster. If this isn't the first page, begin there, because these commands may need what the earlier pages create.`,
	edited: 'This post has changed since you last ran it, so its commands may fail on your saved cluster.',
	laterCluster:
		'The series begins here, but you already have a cluster from a later page. Do you want to start over with new machines?',
	restart: 'Start over',
	restartWhat: "If you start over, you'll get new machines. Everything you've done on these will be lost.",
	keep: 'Keep my cluster',
	unsaved: "Your browser can't save this cluster, so what you do now only lasts until you leave this page.",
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
	restoring: 'Restoring your cluster…',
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
