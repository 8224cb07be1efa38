import { units, list } from './phrases.ts';

export const terminal = {
	terminal: {
		label: (machine: string): string => `${machine} terminal`,
		ofCopy: "These are your own commands. The test's are listed below the goals.",
		/** The words "Esc" and "Tab" are rendered as key caps. */
		leave: 'Esc Esc, then Tab to leave',
		newOutput: 'new output',
		down: 'down',
		noPower: 'no power',
		paused: 'paused',
		machines: 'Machines',
		allMachines: (machines: number): string => `All ${machines} machines`,
		input: (machine: string): string => `Command for ${machine}`,
		send: 'Run',
		earlier: 'Previous command',
		later: 'Next command',
		chips: 'What can come next',
		signs: 'Digits and signs',
		space: 'Space',
		deleteWord: 'Delete a word',
		menu: 'Terminal menu',
		editorWidth: 'Editor width',
		/** Labels of the buttons that scroll to hidden output. */
		beyond: {
			more: 'More',
			right: (columns: readonly string[]): string =>
				columns.length === 0 ? 'More on the right' : `More on the right: ${columns.join(', ')}`,
			left: 'Scroll left',
			below: (lines: number): string => units(lines, 'more line'),
			above: (lines: number): string => `${units(lines, 'line')} above`
		},
		punctuation: (chinese: boolean, found: readonly string[], needs: readonly string[]): string => {
			if (needs.length > 0)
				return `This line contains ${chinese ? 'Chinese punctuation' : 'smart quotes or dashes'}. The shell needs ${list(needs)} instead of ${chinese ? 'the full-width ' : ''}${list(found)} here.`;
			return chinese
				? 'This line contains full-width spaces, letters or digits. The shell needs ordinary ones.'
				: "This line contains characters that the shell can't read.";
		},
		prompt: (prompt: string): string => `You've copied the prompt "${prompt}" too. It isn't part of the command.`,
		fixPunctuation: 'Fix it',
		addFiles: 'Add files',
		copy: 'Copy output',
		copied: (lines: number): string => `Copied ${units(lines, 'line')}.`,
		nothingToCopy: 'Nothing to copy yet. Run a command first.',
		notCopied: "Your browser doesn't let this page copy text. Select it, and then use Copy in the browser's menu.",
		insertCommand: (machine: string, isForManagers?: boolean): string =>
			`Insert the join command${isForManagers ? ' for managers' : ''} from ${machine}`,
		insertKey: (machine: string): string => `Insert the unlock key from ${machine}`,
		insertToken: (machine: string): string => `Insert the token from ${machine}`,
		starting: (machines: number): string => `Starting ${units(machines, 'machine')}…`,
		catchingUp: "Your cluster is catching up. What you type runs when it's ready.",
		replaying: (done: number, commands: number): string => `Replaying commands: ${done} of ${commands}`
	},
	/** Labels of the tabs next to the terminals. */
	panes: { web: 'Browser' }
};
