import { DIAGRAM_KEYS } from '../../core/lesson/lesson-types.ts';

/** A titled group of keyboard shortcuts. */
type Group = { title: string; rows: [keys: string, does: string][] };

const groups: Group[] = [
	{
		title: 'Lesson and diagrams',
		rows: [
			['Alt+J', 'Go from the lesson to the diagram, the terminal and back, also while you type'],
			['Alt+[ ]', "Previous step, or next step once you've finished this one"],
			['Alt+PgUp PgDn', 'The same, on any keyboard layout, and also while you type'],
			['PgUp PgDn', 'While you watch a lesson: step back or forward'],
			['Enter', 'On a command: run it'],
			['1–4', 'In a question: choose an answer'],
			['Alt+H', 'Show the next hint'],
			[`Alt+${DIAGRAM_KEYS}`, 'Switch to another diagram'],
			['Alt+X', 'Show diagrams as text'],
			['Alt+B', "Show what's broken"],
			['Alt+Z', 'Maximize the diagram or terminal, Esc to restore'],
			['Alt+L G M W', 'Go to the lesson, diagram, timeline or explanation'],
			['Alt+O', 'Open the editor'],
			['Alt+/', 'Search lessons and the glossary'],
			['Alt+?', 'Show keyboard shortcuts']
		]
	},
	{
		title: 'In a diagram',
		rows: [
			['↑ ↓', 'Go through the machines. The services come before the first one'],
			['← →', "Go through a machine's row. Its power button is on its left"],
			['Home End', "Go to the row's machine, or to its last task or choice"],
			['Enter', 'Open the menu, or press the button']
		]
	},
	{
		title: 'Time',
		rows: [
			['Alt+P', 'Play or pause'],
			['Alt+,', 'Go to the previous event'],
			['Alt+.', 'Go to the next event'],
			['Ctrl+Z', 'Undo the last command or fault; with Shift, redo it'],
			['End or Esc', 'Go back to the present. In a diagram, use Esc']
		]
	},
	{
		title: 'Terminal',
		rows: [
			['Alt+T, then 1–9', "Open a machine's terminal"],
			['Esc Esc, then Tab', 'Leave the terminal'],
			['Ctrl+C', 'Stop a running command'],
			['Shift+← →', 'Scroll a wide table'],
			['Shift+↑ ↓', 'Select lines'],
			['Alt+R', 'Read recent output as text, also from inside the terminal'],
			['Ctrl+Shift+C', 'Copy what you selected, or the last output'],
			['Ctrl+V', 'Paste'],
			['F2', 'Insert a token or join command from another terminal']
		]
	},
	{
		title: 'Editor',
		rows: [
			['Esc Tab', 'Leave the editor'],
			['Tab', 'Indent; with Shift, outdent'],
			['Ctrl+Space', 'Suggest keys and values in a stack file'],
			['Ctrl+F', 'Find and replace'],
			['Ctrl+Z', 'Undo your typing']
		]
	}
];

export const keys = {
	title: 'Keyboard shortcuts',
	single:
		'In a lesson or sandbox, what you type goes to the terminal. Most shortcuts with Alt only work outside text fields, the terminal and the editor. If your keyboard needs AltGr for a sign, press Alt and the key where a US keyboard has that sign.',
	mac: 'On a Mac, Alt is Option. If Option and a key type a character such as @, ] or ł, hold Control too. Paste, find and undo with ⌘ instead of Ctrl.',
	enabled: 'Use / and ? without Alt on pages that have no terminal',
	groups,
	close: 'Close'
};

export type KeysTexts = typeof keys;
