/** The dialog "Report a problem", and the issue that it fills in. */
export const feedback = {
	intro: (repository: string): string =>
		`This opens a new issue in ${repository} on GitHub, where you need an account. It begins with these details, and you can change them before you submit it.`,
	details: 'Details for the report',
	recording:
		'A recording lets the author replay what you did. It has your commands and files, with placeholders for the passwords that Swarmlab recognises. Anybody who can read the issue can download it.',
	save: 'Save a recording to attach',
	saving: 'Looking for your passwords…',
	saved: (file: string): string => `Saved ${file}. Attach it to the issue.`,
	notSaved: "The recording couldn't be saved.",
	open: 'Continue on GitHub',
	close: 'Close',
	issue: {
		title: (step: string): string => `Problem in ${step}`,
		question: 'What happened, and what did you expect?',
		step: (title: string, address: string): string => `Step: ${title} (${address})`,
		version: (version: string, language: string, era: string, seed: number): string =>
			`Version: Swarmlab ${version}, ${language}, Docker ${era}, seed ${seed}`,
		said: 'The page said:'
	}
};

export type FeedbackTexts = typeof feedback;
