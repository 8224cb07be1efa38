/** Normalises line endings and Unicode spaces, and removes zero-width characters. */
export const normalizeText = (text: string): string =>
	text
		.replace(/\r\n?/g, '\n')
		.replace(/[\u00a0\u2002-\u200a\u202f]/g, ' ')
		// Keep zero-width joiners after non-ASCII characters, where they're part of an emoji or a word.
		.replace(/[\u00ad\u200b\u200e\u200f\u2060\ufeff]|(?<![^\s!-~])(?:\u200c|\u200d)/g, '');

export const sentencesOf = (text: string): string[] => text.split(/(?<=[.!?] |[。！？])/);

/** Returns true if the text contains the name as a whole word, ignoring case. */
export const mentions = (text: string, name: string): boolean =>
	text
		.toLowerCase()
		.split(/[^\w-]+/)
		.includes(name.toLowerCase());
