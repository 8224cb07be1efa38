/** Adds `stop` to a choice's inline HTML, unless it already ends with punctuation. */
export const withStop = (html: string, stop: string): string => (/[.!?…。！？]$/.test(html) ? html : html + stop);
