import { DIAGRAM_KEYS } from '../../core/lesson/lesson-types.ts';

/** A heading, and rows of keys with what they do. */
type Group = { title: string; rows: [keys: string, does: string][] };

const groups: Group[] = [
	{
		title: 'Lesson and diagrams',
		rows: [
			['[ ]', 'Previous or next step'],
			['Enter', 'On a command: type it, then run it'],
			['1–4', 'In a question: choose an answer'],
			['H', 'Show the next hint'],
			[DIAGRAM_KEYS, 'Switch to another diagram'],
			['X', 'Show diagrams as text'],
			['B', "Show what's broken"],
			['F', 'Maximize the diagram or terminal, Esc to restore'],
			['L D M E', 'Go to the lesson, diagram, timeline or explanation'],
			['O', 'Open the editor'],
			['/', 'Search lessons and the glossary'],
			['?', 'Show keyboard shortcuts']
		]
	},
	{
		title: 'Time',
		rows: [
			['Space', 'Play or pause'],
			[',', 'Go to the previous event'],
			['.', 'Go to the next event'],
			['Ctrl+Z', 'Undo the last command or fault; with Shift, redo it'],
			['End or Esc', 'Go back to the present']
		]
	},
	{
		title: 'Terminal',
		rows: [
			['T, then 1–9', "Open a machine's terminal"],
			['Esc Esc, then Tab', 'Leave the terminal'],
			['Ctrl+C', 'Stop a running command'],
			['Shift+← →', 'Scroll a wide table'],
			['Shift+↑ ↓', 'Select lines'],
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
	single: "Single-letter shortcuts don't work while you're typing in a text field, a terminal or the editor.",
	enabled: 'Single-letter shortcuts',
	groups,
	close: 'Close'
};

export type KeysTexts = typeof keys;
