import { units } from './phrases.ts';

export const frame = {
	skip: { lesson: 'Skip to lesson', terminal: 'Skip to terminal', diagram: 'Skip to diagram' },
	top: {
		contents: 'Contents',
		licenses: 'Open-source licences',
		errors: 'Look up an error',
		article: 'Read along',
		cheatSheet: 'Cheat sheet',
		drill: 'Fire drill',
		sandbox: 'Sandbox',
		class: 'Class',
		backToLesson: 'Back to lesson',
		search: 'Search',
		share: 'Share',
		save: 'Save recording',
		hasOwnValues: 'A saved recording is your own backup. It has all that you typed, including any passwords.',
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
	storage: {
		forbidden: "Your browser doesn't let this page save your work.",
		full: "Your latest work isn't saved, because your browser's storage is full.",
		/** Shown if the menu can't bring back what is unsaved, such as a setting. */
		lost: 'Your changes only last until you close this page.',
		saveFiles: (isEmbedded: boolean): string =>
			`Save it to a file before you leave. To continue later, use "Open file" ${isEmbedded ? 'on the full page' : 'in the menu'}.`,
		both: 'The recording has your machines and files, and the progress file has your ticks and answers.',
		recordingOf: (name: string): string => `Save recording: ${name}`,
		saveStack: 'Save stack file',
		sevenDays: 'Safari and all browsers on iOS can delete your work after seven days without a visit.',
		beforeBreak: {
			recording: 'Before a break, choose "Save recording" in the menu. "Open file" brings your work back.',
			progress: 'Before a break, save your progress to a file. "Open file" in the menu brings it back.'
		}
	},
	live: {
		paused: 'Time is paused.',
		resumed: 'Time is running again.',
		noLeader: "The swarm has no leader, so it can't be changed right now.",
		goal: (goal: string): string => `Goal reached: ${goal}`,
		next: 'Press Alt+Page Down for the next step.',
		leave: 'Alt+J goes to the lesson and the diagram. Esc Esc, then Tab leaves the terminal.',
		/** The name of the dialog with the whole output, and of its button. */
		output: 'Recent output',
		noOutput: "You haven't run a command yet.",
		shortened: (lines: number): string =>
			`That was part of ${lines === 1 ? 'a long line' : `${lines} lines`}. To read it all, open Recent output with Alt+R.`,
		incomplete: 'The shell is waiting for more. Ctrl+C cancels.',
		running: (machine: string): string => `The command on ${machine} is running.`,
		finished: (machine: string): string => `The command on ${machine} has finished.`,
		ended: (machine: string, code: number): string => `The command on ${machine} finished with exit code ${code}.`
	}
};
