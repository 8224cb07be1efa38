export const FONT =
	'"IBM Plex Mono", ui-monospace, SFMono-Regular, Menlo, Consolas, "DejaVu Sans Mono", "Sarasa Mono SC", "Noto Sans Mono CJK SC", monospace';
/** At 12.5 px a cell of the bundled font is exactly 7.5 px wide. */
export const FONT_SIZE = 12.5;
/** The size of a terminal's cell, as a multiple of the font size. */
export const CELL = { width: 0.6, height: 1.44 };

const FACES = [`400 ${FONT_SIZE}px "IBM Plex Mono"`, `600 ${FONT_SIZE}px "IBM Plex Mono"`];

export function hasTerminalFont(): boolean {
	return FACES.every((face) => document.fonts.check(face));
}

/** How long a terminal waits for its font to load. */
const FONT_TIMEOUT_MS = 3000;

/** Resolves when the bundled font has loaded, failed or timed out. */
export async function loadTerminalFont(): Promise<void> {
	const timeout = new Promise((resolve) => setTimeout(resolve, FONT_TIMEOUT_MS));
	await Promise.race([Promise.allSettled(FACES.map((face) => document.fonts.load(face))), timeout]);
}
