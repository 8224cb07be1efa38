// Helpers that fit a prediction's texts into the one paragraph of its result. All texts are inline HTML.

/** Returns the last sentence of a question, which is the part that asks. The others set the scene. */
export function lastSentence(html: string): string {
	const last = html.split(/(?<=\.) +(?=[A-Z]|<code>)|(?<=。)(?=.)/).at(-1)!;
	const isInsideElement = last.split('</').length * 2 - 1 !== last.split('<').length;
	return isInsideElement ? html : last;
}

/** Adds `stop` to a choice, unless it already ends with punctuation. */
export const withStop = (html: string, stop: string): string => (/[.!?…。！？]$/.test(html) ? html : html + stop);
