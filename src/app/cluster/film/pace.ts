// How long a film takes for each thing. Results are real ms at normal speed.

/** Reading speeds of about 220 words, or 350 Chinese characters, a minute. */
const WORD_MS = 270;
const CHARACTER_MS = 170;
/** The time to find a caption, and its subject in the diagram. */
const GLANCE_MS = 1500;
const CHINESE = /\p{Script=Han}/gu;

export function readingMs(text: string): number {
	const characters = text.match(CHINESE)?.length ?? 0;
	const words = text
		.replace(CHINESE, ' ')
		.split(/\s+/)
		.filter((word) => /[\p{L}\d]/u.test(word)).length;
	return GLANCE_MS + words * WORD_MS + characters * CHARACTER_MS;
}

const KEYSTROKE_MS = 35;
const MAX_TYPING_MS = 1500;
/** The time to see a whole command before it runs. */
export const BEFORE_ENTER_MS = 700;

/** Returns the time from a command's first key to Enter. */
export const typingMs = (command: string): number =>
	Math.min(MAX_TYPING_MS, command.length * KEYSTROKE_MS) + BEFORE_ENTER_MS;

/** The longest stretch of virtual time that plays in real time, in ms. */
const REAL_TIME_MS = 3000;
const MAX_RUN_MS = 7000;

/** Returns the time in which a stretch of virtual time plays. The longer it is, the faster it runs. */
export const runMs = (virtualMs: number): number =>
	Math.round(Math.min(virtualMs, MAX_RUN_MS, REAL_TIME_MS + (virtualMs - REAL_TIME_MS) / 6));

/** The shortest wait that a film mentions when it skips it, in virtual ms. */
export const NOTABLE_WAIT_MS = 2000;

/** With reduced motion, a traveller stands at this share of its way for the whole beat. */
export const HALFWAY = 0.5;
