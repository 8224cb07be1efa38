import { figureFrame } from '../../../common/figure-frame.ts';
import { escapeText } from '../../../core/formats/html.ts';
import type { Language } from '../../../core/locale/languages.ts';

interface Embedded {
	/** The ID of an essay's figure, or "LESSON/ID" for a lesson's figure. */
	name: string;
	title: string;
	language: Language;
	/** In pixels. */
	height: number;
}

/** Returns HTML that embeds a figure, both as a custom element and as an iframe (see docs/embedding.md). */
export function figureCode({ name, title, language, height }: Embedded): { element: string; frame: string } {
	const at = (file: string): string => escapeText(new URL(file, document.baseURI).href);
	const size = `height="${Math.ceil(height)}"`;
	return {
		element: `<script async src="${at('embed.js')}"></script><swarm-lab figure="${escapeText(name)}" ${size}></swarm-lab>`,
		frame: `<iframe src="${at(figureFrame(name, language))}" title="${escapeText(title)}" width="100%" ${size} style="border:0" loading="lazy" allow="clipboard-write"></iframe>`
	};
}
