// How long Watch takes for each thing. All times are real ms at normal speed.

/** Reading speeds of about 200 words, or 330 Chinese characters, a minute. */
const WORD_MS = 300;
const CHARACTER_MS = 180;
/** The time to find a text before reading it. */
const GLANCE_MS = 1000;
const CHINESE = /\p{Script=Han}/gu;

export function readingMs(html: string): number {
	const text = html.replace(/<\/(?:p|li|td|th)>/g, ' ').replace(/<[^<>]*>/g, '');
	const characters = text.match(CHINESE)?.length ?? 0;
	const words = text
		.replace(CHINESE, ' ')
		.split(/\s+/)
		.filter((word) => /[\p{L}\d]/u.test(word)).length;
	return GLANCE_MS + words * WORD_MS + characters * CHARACTER_MS;
}

const LINE_MS = 400;
/** Nobody reads all of a long output, so further lines add no time. */
const MAX_LINES = 10;

/** Returns the time to look at a command's output. */
export const outputMs = (text: string): number =>
	GLANCE_MS + LINE_MS * Math.min(MAX_LINES, text.split('\n').filter((line) => line.trim()).length);

export const KEYSTROKE_MS = 45;
/** Longer commands are typed several characters at a time. */
const MAX_KEYSTROKES = 60;

/** Splits a command into the inputs that type it, without Enter. Line breaks and tabs are pasted, so they do nothing. */
export function keystrokesOf(command: string): string[] {
	const characters = [...command];
	const size = Math.ceil(characters.length / MAX_KEYSTROKES);
	return Array.from({ length: Math.ceil(characters.length / size) }, (_, i) => {
		const keys = characters.slice(i * size, (i + 1) * size).join('');
		return /[\n\t]/.test(keys) ? `\x1b[200~${keys.replaceAll('\n', '\r')}\x1b[201~` : keys;
	});
}

/** The speed at which a wait is skipped, in virtual seconds per real second. */
export const TOP_SPEED = 30;

/** Returns the simulation's speed once a wait has lasted for `ms`. Short waits stay in real time. */
export const speedAfter = (ms: number): number => (ms < 3000 ? 1 : ms < 7000 ? 4 : ms < 10_000 ? 10 : TOP_SPEED);
