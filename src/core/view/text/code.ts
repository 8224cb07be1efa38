const MAX_LENGTH = 160;
/** An error often says what matters at its end, so it may be longer than a name. */
const MAX_ERROR_LENGTH = 280;

/** Puts a name or a value into backticks, on one line. Learners choose these, so they may be long or contain backticks. */
export const code = (text: string): string => inBackticks(text, MAX_LENGTH);

/** Does the same for a program's error. */
export const quotedError = (text: string): string => inBackticks(text, MAX_ERROR_LENGTH);

function inBackticks(text: string, maxLength: number): string {
	const line = text.replaceAll('`', "'").replace(/\s+/g, ' ');
	return `\`${line.length > maxLength ? `${line.slice(0, maxLength)}…` : line}\``;
}
