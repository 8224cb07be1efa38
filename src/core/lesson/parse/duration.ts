const UNIT_MS = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };
const PART = /(\d+(?:\.\d+)?)(ms|s|m|h)/gy;

/** Parses a duration such as '30s' or '1m30s' into milliseconds. Returns undefined if the text is invalid. */
export function parseDuration(text: string): number | undefined {
	const parts = [...text.trim().matchAll(PART)];
	if (parts.length === 0 || text.trim().replace(PART, '') !== '') return undefined;
	return parts.reduce((ms, [, number, unit]) => ms + Number(number) * UNIT_MS[unit as keyof typeof UNIT_MS], 0);
}

/** Returns the error message for an invalid duration. */
export function notADuration(text: string): string {
	return `\`${text}\` isn't a duration. Write a number and a unit, such as 500ms, 30s, 2m or 1h.`;
}
