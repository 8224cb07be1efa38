import { units, list } from './phrases.ts';

export const terminal = {
	terminal: {
		label: (machine: string): string => `${machine} terminal`,
		/** Esc and Tab are drawn as keys. */
		leave: 'Esc Esc, then Tab to leave',
		newOutput: 'new output',
		down: 'down',
		noPower: 'no power',
		paused: 'paused',
		machines: 'Machines',
		allMachines: (machines: number): string => `All ${machines} machines`,
		fromStep: 'From this step',
		input: (machine: string): string => `Command for ${machine}`,
		send: 'Run',
		pasted: (chinese: boolean, needs: readonly string[]): string =>
			needs.length === 0
				? "This line contains characters that the shell can't read."
				: `This line contains ${chinese ? 'Chinese punctuation' : 'smart quotes or dashes'}. The shell needs ${list(needs)}.`,
		fixPasted: 'Fix it',
		readAloud: 'Read terminal output aloud',
		/** After output that was read out. */
		more: (lines: number): string => `${units(lines, 'more line')} in the terminal.`,
		addFiles: 'Add files',
		copy: 'Copy output',
		copied: (lines: number): string => `Copied ${units(lines, 'line')}.`,
		nothingToCopy: 'Nothing to copy yet. Run a command first.',
		notCopied: "Your browser doesn't let this page copy text. Select it, and then use Copy in the browser's menu.",
		insertCommand: (machine: string, isForManagers?: boolean): string =>
			`Insert the join command${isForManagers ? ' for managers' : ''} from ${machine}`,
		insertKey: (machine: string): string => `Insert the unlock key from ${machine}`,
		insertToken: (machine: string): string => `Insert the token from ${machine}`,
		open: 'Open terminal',
		closePeek: 'Close terminal',
		starting: (machines: number): string => `Starting ${units(machines, 'machine')}…`,
		replaying: (done: number, commands: number): string => `Replaying commands: ${done} of ${commands}`
	},
	/** The tabs beside the terminals. */
	panes: { web: 'Browser' },
	web: {
		machine: 'Machine',
		port: 'Port',
		path: 'Path',
		go: 'Open',
		reload: 'Reload',
		loading: 'Waiting for a response…',
		empty: 'This browser is on the same network as your machines. Choose a machine and a port, then select Open.',
		noPage: "This page can't be opened.",
		pageOf: (host: string): string => `Page from ${host}`,
		answered: (n: number, task: string, node: string): string => `request ${n}, answered by ${task} on ${node}`,
		took: (ms: number): string => (ms < 1000 ? `${ms} ms` : `${(ms / 1000).toFixed(1)} s`),
		failures: {
			refused: (host: string): string => `${host} refused the connection.`,
			timeout: (host: string): string => `${host} took too long to respond.`,
			unreachable: (host: string): string => `There's no machine with the address ${host} on this network.`,
			reset: (host: string): string => `${host} closed the connection unexpectedly.`,
			empty: (host: string): string => `${host} didn't send a valid response.`,
			'unknown host': (host: string): string => `There's no machine called ${host} on this network.`,
			'no address': (url: string): string => `This browser can't open ${url}. It only supports http:// addresses.`,
			redirects: (host: string): string => `${host} redirected the browser too many times.`
		}
	}
};
