import { units } from './page/phrases.ts';

/** Texts for the sandbox's start page and its suggestions. */
export const sandbox = {
	stacks: {
		examples: {
			website: { title: 'Website', text: 'Three nginx replicas with a health check.' },
			wordpress: { title: 'WordPress', text: 'A blog and its database, with a secret and a volume.' },
			voting: { title: 'Voting app', text: "Docker's sample app: five services on two networks." },
			traefik: { title: 'Traefik', text: 'One proxy that routes requests to two sites.' }
		},
		own: 'Open your own compose file',
		suggestions: 'Suggestions',
		tryOne: 'Or try a stack:',
		howToEdit: (tab: string): string => `To edit a file, open the ${tab} tab, or run`,
		hide: 'Hide the suggestions'
	},
	breaking: {
		first: 'Start here:',
		visitors: 'Run a website, and send it visitors',
		break: 'Break something:',
		breakages: {
			workers: 'Power off two workers',
			worker: 'Power off the worker',
			leader: 'Power off the leader',
			split: 'Split the network',
			crash: 'Crash Docker',
			freeze: 'Freeze the machine'
		},
		repair: 'Repair all'
	},
	start: {
		title: 'Sandbox',
		lead: 'Start your own swarm and try whatever you like.',
		settings: 'Change the machines',
		withStack: 'Or start with an application',
		ownStays: 'It stays in your browser, unless you share the session.',
		kind: 'Swarm',
		kinds: { mode: 'Swarm mode', rc1: 'Classic 2014', '1.2.5': 'Classic 2016' },
		clientOnly: 'no Docker',
		managers: 'Managers',
		survives: ['tolerates no failures', 'tolerates 1 failure', 'tolerates 2 failures', 'tolerates 3 failures'],
		workers: 'Workers',
		otherNumber: 'Or another number',
		upTo: (most: number): string => `up to ${most}`,
		workersError: (most: number): string => `Enter a whole number from 0 to ${most}.`,
		start: 'Start with',
		formed: 'A swarm',
		apart: 'Separate hosts',
		docker: 'Docker',
		seed: 'Seed',
		seedText: 'The same seed always gives you the same simulation.',
		seedError: 'Enter a whole number from 0 to 4294967295.',
		checkMachines: "Correct the machines' names or memory first.",
		go: 'Start sandbox',
		needed: (needed: number, of: number): string => `Quorum: ${needed} of ${of} managers`,
		preview: (managers: number, workers: number): string =>
			`${units(managers, 'manager')} and ${units(workers, 'worker')}`
	},
	machines: {
		title: 'Names and memory',
		hint: 'To copy your own servers, fill in the first row. Empty fields follow the row above.',
		name: 'Name',
		memory: 'Memory',
		manager: (n: number): string => `Manager ${n}`,
		worker: (n: number): string => `Worker ${n}`,
		nameOf: (row: string): string => `${row}: name`,
		memoryOf: (row: string): string => `${row}: memory`,
		problems: {
			characters: (): string =>
				'Start with a letter, and use letters, digits, hyphens and dots, as in srv1 or db-2.example.com.',
			length: (_: string, most: number): string => `A host name can't have more than ${most} characters.`,
			reserved: (name: string): string => `"${name}" already means something else in Swarmlab. Choose another name.`,
			taken: (name: string): string => `Another machine is already called ${name}.`,
			similar: (name: string): string => `Another machine's name only differs from ${name} in its punctuation.`,
			memory: (): string => 'Enter a size from 64 MB to 64 TB with its unit, such as 4 GB or 512M.'
		}
	},
	adding: {
		title: 'Add a machine',
		text: "The new machine has Docker, but isn't in the swarm. You join it yourself.",
		add: 'Add',
		full: (most: number): string => `A sandbox can't have more than ${most} machines.`,
		checking: 'Checking your earlier commands…',
		changes: (name: string): string =>
			`Swarmlab replays your session as if ${name} had always been there. That would change the result of this command, and maybe of later ones:`,
		otherName: 'If the command uses this name, you can avoid that by choosing another.',
		anyway: 'Add anyway'
	},
	joining: {
		label: 'How to join the swarm',
		outside: (machine: string): string => `${machine} isn't in a swarm yet.`,
		getCommand: (manager: string): string => `To get the command that joins it, run this on ${manager}:`,
		runOn: (manager: string): string => `Run on ${manager}`,
		withoutToken: 'To join, run:',
		noSwarm: 'First create one, on any machine:',
		noQuorum: 'It can join once the managers have a leader again.',
		hide: 'Hide this hint'
	},
	stored: {
		title: 'Your last sandboxes',
		unnamed: (machines: number): string => `Sandbox with ${units(machines, 'machine')}`,
		running: 'open now',
		about: (machines: number, clock: string): string => `${units(machines, 'machine')}, ran for ${clock}`,
		name: 'Name of the sandbox',
		keepName: 'Save name',
		rename: 'Rename',
		renameOne: (name: string): string => `Rename ${name}`,
		remove: 'Delete',
		removeOne: (name: string): string => `Delete ${name}`,
		removeTitle: (name: string): string => `Delete "${name}"?`,
		removeText: "You can't undo this. To keep a copy, open the sandbox and save a recording first."
	}
};

export type SandboxTexts = typeof sandbox;
