import { units } from './phrases.ts';

export const frame = {
	product: 'swarmlab',
	skip: { lesson: 'Skip to lesson', terminal: 'Skip to terminal', diagram: 'Skip to diagram' },
	top: {
		contents: 'Contents',
		licenses: 'Open-source licences',
		errors: 'Look up an error',
		cheatSheet: 'Cheat sheet',
		drill: 'Fire drill',
		sandbox: 'Sandbox',
		lesson: 'Lesson',
		class: 'Class',
		backToLesson: 'Back to lesson',
		search: 'Search',
		share: 'Share',
		save: 'Save recording',
		asLesson: 'Save as lesson draft',
		open: 'Open file',
		openWhat: 'Open a recording or saved progress',
		language: 'Language',
		theme: { label: 'Theme', system: 'System', light: 'Light', dark: 'Dark' },
		largeType: 'Large type for presenting',
		keys: 'Keyboard shortcuts',
		more: 'Menu',
		cluster: (managers: number, workers: number, docker: string, seed: number | string): string =>
			`${units(managers, 'manager')}, ${units(workers, 'worker')} | Docker ${docker} | seed ${seed}`,
		machines: (machines: number, docker: string, seed: number | string): string =>
			`${units(machines, 'machine')} | Docker ${docker} | seed ${seed}`,
		minutes: (n: number): string => `${n} min`,
		steps: (n: number): string => units(n, 'step')
	},
	pane: {
		lesson: 'Lesson',
		terminal: 'Terminal',
		diagram: 'Diagram',
		time: 'Time controls',
		explanation: 'Explanation',
		lessonWidth: 'Lesson width',
		terminalHeight: 'Terminal height',
		peekWidth: 'Width of the small diagrams',
		split: 'Split terminal',
		splitFull: 'You can show up to three terminals side by side, one for each machine.',
		closeColumn: (machine: string): string => `Close the ${machine} terminal`,
		enlarge: 'Maximize',
		shrink: 'Restore',
		views: 'What to show',
		fold: 'Collapse lesson',
		unfold: 'Expand lesson'
	},
	languageMissing: {
		title: "Can't load the language",
		text: 'Check your internet connection, and then choose the language again.'
	},
	fileMissing: {
		title: "Part of the page couldn't be loaded.",
		text: 'Check your internet connection and try again. If that fails, reload the page: Swarmlab may have been updated.',
		/** Shown instead of the advice to reload if the browser is offline, because reloading would fail. */
		offline:
			"You seem to be offline, and your browser hasn't stored all of Swarmlab yet. Keep this page open, and try again when you're back online."
	},
	notStarted: {
		title: "The page couldn't start.",
		text: (error: string): string =>
			`If you're online, reload it. If that doesn't help, try another browser. The error was: ${error}`
	},
	storageRefused:
		"Your browser doesn't allow this page to save anything. Save your progress to a file before you leave.",
	storageFull:
		"There's no more room for this page in your browser's storage. Your latest work will be lost when you close the page, unless you save a recording.",
	live: {
		paused: 'Time is paused.',
		resumed: 'Time is running again.',
		noLeader: "The swarm has no leader, so it can't be changed right now.",
		goal: (goal: string): string => `Goal reached: ${goal}`,
		ended: (machine: string, code: number): string => `The command on ${machine} finished with exit code ${code}.`
	}
};
