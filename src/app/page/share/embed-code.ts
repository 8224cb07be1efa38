import type { ClusterShape } from '../../../core/world/cluster-shape.ts';
import { escapeText } from '../../../core/formats/html.ts';

/**
 * Returns the HTML that embeds a lesson or a sandbox in another page.
 * @param page the URL of this page
 * @param link a link to the sandbox's session. Without it, the embedded cluster starts fresh.
 */
export function embedCode(
	page: string,
	lesson: string | undefined,
	shape: ClusterShape | undefined,
	link = ''
): string {
	const managers = shape?.machines.filter(({ role }) => role === 'manager').length ?? 1;
	const workers = (shape?.machines.length ?? 1) - managers;
	const what = lesson === undefined ? `cluster="${managers}m${workers}w"` : `lesson="${escapeText(lesson)}"`;
	return tagsFor(page, link ? `${what} ${stateOf(link)}` : what);
}

const stateOf = (link: string): string => `state="${link.replace(/^.*#\/session\//, '')}"`;

/** Returns the HTML for the puzzle in a link. It's high enough for the goals and a terminal on a phone. */
export const puzzleEmbedCode = (page: string, link: string): string => tagsFor(page, `${stateOf(link)} height="660"`);

/** Returns the HTML for one step. It starts by itself, and is high enough for a terminal on a phone. */
export const stepEmbedCode = (page: string, lesson: string, step: string): string =>
	tagsFor(page, `lesson="${escapeText(lesson)}" step="${escapeText(step)}" loading="visible" height="660"`);

const tagsFor = (page: string, attributes: string): string =>
	`<script async src="${new URL('embed.js', page).href}"></script><swarm-lab ${attributes}></swarm-lab>`;
