import type { OutcomeDifference } from '../../../core/world/outcome.ts';

export const sandbox = {
	sandbox: {
		notOpened: "The file couldn't be opened.",
		anew: 'New sandbox',
		gone: "This sandbox isn't stored in this browser any more."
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
			size: "The file is larger than 50 MB, which is Swarmlab's limit.",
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
	outdated: {
		title: "This lesson has changed, so you can't continue your earlier session in it.",
		text: 'Your machines and files are still saved.',
		open: 'Open them as a sandbox'
	},
	fromLab: {
		missing: "Your work didn't come along from the lab.",
		stillThere: "It's still there, on the page that you came from.",
		ownStack: 'You already have another stack file here.',
		useStack: "Replace it with the lab's"
	},
	otherTab: {
		lesson: {
			title: 'You also worked on this lesson in another session.',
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
		action: "That didn't work, because of a bug in Swarmlab.",
		hang: "It wasn't responding any more, so the page ended it.",
		crash: "It was busy when this page crashed or was closed, so it hasn't been started again.",
		last: (clock: string, machine: string): string => `The last action was at ${clock}${machine && ` on ${machine}`}.`,
		text: 'If you go on from before it, you can still get the rest back. You can attach the recording to a bug report.',
		before: 'Go on from before that action',
		replay: 'Try again',
		save: 'Save recording',
		loading: "The simulation couldn't be loaded. Check your internet connection, and then try again."
	}
};
