/** Texts for the files and file edits in a lesson step. */
export const stepFiles = {
	show: 'show in the editor',
	open: 'Open the file',
	apply: 'click to apply',
	create: 'click to create',
	added: 'Add:',
	removed: 'Remove:',
	applied: 'applied',
	created: 'created',
	/** Screen reader announcement after a file has been saved. */
	saved: (file: string, machine: string): string => `${file} is saved on ${machine}.`,
	/** Ends a list of the copies of the learner's files. */
	moreCopies: (count: number): string => `and ${count} more`,
	bringBack: (count: number): string => (count === 1 ? 'Bring it back' : 'Bring them back'),
	checklist: {
		print: 'Print the checklist',
		download: 'Download my files',
		hasValues: 'The download has your files as they are, including any passwords.',
		folder: 'Download my folder',
		packing: 'Collecting your files…',
		failed: "Your files couldn't be collected. You can download them one by one in the Files tab."
	},
	misfit: {
		'no file': (file: string, machine: string): string => `There's no file ${file} on ${machine}.`,
		exists: (file: string): string =>
			`You already have a different ${file}, so nothing was changed. You can edit it yourself.`,
		differs: (file: string): string =>
			`Your ${file} looks different in this place, so nothing was changed. You can make the change yourself.`,
		ambiguous: (file: string): string =>
			`These lines appear more than once in your ${file}, so nothing was changed. You can make the change yourself.`
	},
	off: (machine: string): string => `${machine} has no power, so the file can't be saved.`,
	refused: (why: string): string => `The file can't be saved: ${why}.`,
	newFile: 'new file'
};

export type StepFileTexts = typeof stepFiles;
