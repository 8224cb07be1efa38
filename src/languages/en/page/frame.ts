import { DIAGRAM_KEYS } from '../../../core/lesson/lesson-types.ts';
import { units } from './phrases.ts';

export const frame = {
	product: 'swarmlab',
	skip: { lesson: 'Skip to lesson', terminal: 'Skip to terminal', diagram: 'Skip to diagram' },
	top: {
		contents: 'Contents',
		sandbox: 'Sandbox',
		lesson: 'Lesson',
		class: 'Class',
		backToLesson: 'Back to lesson',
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
		fold: 'Collapse lesson',
		unfold: 'Expand lesson'
	},
	languageMissing: {
		title: "Can't load the language",
		text: 'Check your internet connection, and then choose the language again.'
	},
	fileMissing: {
		title: "Part of the page couldn't be loaded.",
		text: 'Check your internet connection and try again. If that fails, reload the page: Swarmlab may have been updated.'
	},
	notStarted: {
		title: "The page couldn't start.",
		text: (error: string): string => `Reload it. If that doesn't help, try another browser. The error was: ${error}`
	},
	storageRefused:
		"Your browser doesn't allow this page to save anything. Save your progress to a file before you leave.",
	storageFull:
		"There's no more room for this page in your browser's storage. Your latest work will be lost when you close the page, unless you save a recording.",
	live: {
		noLeader: "The swarm has no leader, so it can't be changed right now.",
		goal: (goal: string): string => `Goal reached: ${goal}`,
		ended: (machine: string, code: number): string => `The command on ${machine} finished with exit code ${code}.`
	},
	keys: {
		title: 'Keyboard shortcuts',
		single: "Single-letter shortcuts don't work while you're typing in a text field or a terminal.",
		enabled: 'Single-letter shortcuts',
		rows: [
			['Space', 'Play or pause'],
			[',', 'Go to the previous event'],
			['.', 'Go to the next event'],
			['Ctrl+Z', 'Undo the last command or fault; with Shift, redo it'],
			['End or Esc', 'Go back from the past to the present'],
			['[ ]', 'Previous or next step'],
			[DIAGRAM_KEYS, 'Switch to another diagram'],
			['X', 'Show diagrams as text'],
			['F', 'Maximize the diagram or terminal, Esc to restore'],
			['T, then 1–9', "Open a machine's terminal"],
			['L D M E', 'Go to the lesson, diagram, time controls or explanation'],
			['Enter', 'On a command: type it, then run it'],
			['H', 'Show the next hint'],
			['B', "Show what's broken"],
			['Esc Esc, then Tab', 'Leave the terminal'],
			['Ctrl+Shift+C', 'Copy what you selected, or the last output'],
			['Ctrl+V', 'Paste into the terminal'],
			['Shift+↑ ↓', 'Select lines in the terminal'],
			['F2', 'Insert a token or join command from another terminal'],
			['/', 'Search lessons and the glossary'],
			['?', 'Show keyboard shortcuts']
		],
		close: 'Close'
	}
};
