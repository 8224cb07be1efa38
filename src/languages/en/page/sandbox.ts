import type { OutcomeDifference } from '../../../core/world/outcome.ts';
import { units } from './phrases.ts';

export const sandbox = {
	sandbox: {
		title: 'Sandbox',
		lead: 'Start your own swarm and try whatever you like.',
		settings: 'Change the machines',
		withStack: 'Or start with an application',
		examples: {
			website: { title: 'Website', text: 'Three nginx replicas with a health check.' },
			wordpress: { title: 'WordPress', text: 'A blog and its database, with a secret and a volume.' },
			voting: { title: 'Voting app', text: "Docker's sample app: five services on two networks." },
			traefik: { title: 'Traefik', text: 'One proxy that routes requests to two sites.' }
		},
		own: 'Open your own compose file',
		ownStays: 'It stays in your browser.',
		notOpened: "The file couldn't be opened.",
		suggestions: 'Suggestions',
		tryOne: 'Try a stack:',
		howToEdit: (tab: string): string => `To edit a file, open the ${tab} tab, or run`,
		hide: 'Hide the suggestions',
		anew: 'New sandbox',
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
		go: 'Start sandbox',
		gone: "This sandbox isn't stored in this browser any more.",
		needed: (needed: number, of: number): string => `Quorum: ${needed} of ${of} managers`,
		preview: (managers: number, workers: number): string =>
			`${units(managers, 'manager')} and ${units(workers, 'worker')}`
	},
	sandboxes: {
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
	},
	recording: {
		unreadable: (file: string): string => `${file} couldn't be opened.`,
		unchanged: "Your current session isn't affected.",
		why: {
			json: "The file isn't valid JSON, or part of it is missing.",
			encoding: "The file isn't saved as UTF-8 text.",
			other: "This isn't a Swarmlab recording or progress file.",
			shape: (field: string): string => `The "${field}" field is missing or invalid.`,
			version: (found: number, known: number): string =>
				`The recording uses format version ${found}, but this page can only read versions up to ${known}.`,
			era: (era: string): string => `The recording needs Docker ${era}, which isn't available here.`,
			long: (days: number, most: number): string =>
				`The recording ends after ${days} virtual days, but it can't be longer than ${most} days.`,
			size: "The file is larger than 4 MB, which is Swarmlab's limit.",
			branches: (most: number, inputs: number): string =>
				`The session has too many branches. Swarmlab's limit is ${most} branches with ${inputs / 1e6} million inputs in all.`
		},
		differs: {
			title: 'This replay ended differently from the original session.',
			text: (version: string, changes: readonly string[]): string =>
				`The recording was made with Swarmlab ${version}. Differences: ${changes.join('; ')}.`,
			change: ({ what, was = 'missing', is = 'missing' }: OutcomeDifference): string => `${what} was ${was}, now ${is}`
		},
		fileName: 'swarmlab-recording.json',
		dismiss: 'Dismiss'
	},
	otherTab: {
		lesson: {
			title: 'You also worked on this lesson in another tab.',
			text: 'Both sessions are kept.',
			open: 'Open the other session'
		},
		sandbox: {
			title: 'You also changed this sandbox in another tab.',
			text: 'This tab continues with a copy. You can find both under "Your last sandboxes".'
		}
	},
	stopped: {
		title: (clock: string): string => `The simulation stopped at ${clock}. You haven't lost anything.`,
		hang: "It wasn't responding any more, so the page ended it.",
		crash: "It was busy when this page crashed or was closed, so it hasn't been started again.",
		last: (clock: string, machine: string): string => `The last input came at ${clock}${machine && ` on ${machine}`}.`,
		text: 'If you go on from before it, the rest is kept as a branch. You can attach the recording to a bug report.',
		before: 'Go on from before that input',
		replay: 'Try again',
		save: 'Save recording',
		loading: "The simulation couldn't be loaded. Check your internet connection, and then try again."
	}
};
