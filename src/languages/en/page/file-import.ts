/** Error messages for uploading files to a machine. */
export const givenFiles = {
	notAdded: (machine: string): string => `The files aren't on ${machine}`,
	off: (machine: string): string => `${machine} has no power. Switch it on, and then add the files again.`,
	large: (file: string): string => `${file} is larger than 4 MB, which is Swarmlab's limit.`,
	notText: (file: string): string =>
		`${file} isn't a text file in UTF-8. If it's text, save it as UTF-8, and try again.`,
	unreadable: (file: string): string => `${file} can't be read. If it's a folder, choose the files in it.`,
	tooMuch: 'Swarmlab takes up to 2,000 files and 4 MB of text at once. Try a smaller folder.',
	noTexts: 'That folder has no text files.',
	added: (count: number, machine: string): string =>
		`${count} ${count === 1 ? 'file is' : 'files are'} now on ${machine}`,
	leftOut: (names: readonly string[], more: number): string =>
		`Swarmlab only takes a project's own text files in UTF-8, so it left out ${names.join(', ')}${more > 0 ? ` and ${more} more` : ''}.`,
	notSimulated: 'Swarmlab can only add files to simulated machines. For real ones, use scp.'
};

export type FileImportTexts = typeof givenFiles;
