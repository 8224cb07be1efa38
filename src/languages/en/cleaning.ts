/** Texts about the passwords that are replaced before a session leaves the browser. */
export const cleaning = {
	searching: 'Looking for your passwords…',
	none: 'Swarmlab found no passwords of yours.',
	replaced: (count: number, all: number): string =>
		count === all
			? `${count} of your values ${count === 1 ? 'is' : 'are'} replaced`
			: `${count} of your ${all} ${all === 1 ? 'value' : 'values'} ${count === 1 ? 'is' : 'are'} replaced`,
	choose: 'These may be passwords, so others see placeholders such as xxxxxxx1. Tick the ones that may go along.',
	after: (label: string): string => `(after ${label})`,
	unchecked: "(the parts that Swarmlab can't check)",
	cancel: 'Cancel',
	needed: {
		title: (count: number): string => (count === 1 ? 'May this value go along?' : 'May these values go along?'),
		session: (count: number): string =>
			count === 1
				? "This value may be a password, but your session turns out differently without it. Only include it if it isn't secret."
				: "These values may be passwords, but your session turns out differently without them. Only include them if they aren't secret.",
		work: (count: number): string =>
			count === 1
				? 'This value may be a password, but your work turns out differently without it, which can cost you points. Only include it if your teacher may see it.'
				: 'These values may be passwords, but your work turns out differently without them, which can cost you points. Only include them if your teacher may see them.',
		keep: (count: number): string => (count === 1 ? 'Include it' : 'Include them'),
		withhold: (count: number): string => (count === 1 ? 'Leave it out' : 'Leave them out')
	},
	failed: {
		title: "Swarmlab couldn't check your work for passwords",
		text: 'You can try again later, or go on with everything that you typed, including any passwords.',
		yes: 'Go on without the check',
		no: 'Cancel'
	}
};

export type CleaningTexts = typeof cleaning;
