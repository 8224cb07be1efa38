import type { Language } from '../../../core/locale/languages.ts';
import { drawNodes, type PreviewNode } from './nodes.ts';
import type { Tree } from './tree.ts';

/** A preview's UI strings. site/embed-files.ts writes them to separate files, to keep embed.js small. */
export interface PreviewTexts {
	title: string;
	/** The lesson's estimated duration. */
	aside: string;
	machines: string;
	head: string;
	text: string;
	start: string;
	/** Replaces `start` if the element has `watch`. Only set for lessons that can play themselves. */
	watch?: string;
	/** Explains that the site has no figures. Only set in a copy for posts. */
	noFigure?: string;
	/** The label of the Run button below a code block. */
	run: string;
	/** Shown instead of the Run button if no code block is found. */
	noCode: string;
	starting: string;
	/** A note about what starting the lab will download. */
	loads: string;
	open: string;
	/** The iframe's accessible title. */
	frame: string;
}

/** A preview's texts, and the parts that the site draws in advance to keep embed.js small. */
export interface Card extends PreviewTexts {
	header: Tree;
	/** The lesson's main diagram, in a wide and a narrow layout. It's shown instead of the machines. */
	picture?: Tree;
	/** The heading, the text and the button that starts the lab. */
	offer: Tree[];
	watchOffer?: Tree[];
}

/** The data of a preview, loaded from embed/ID.js for a lesson, or from a file such as embed/_sandbox.js. */
export interface PreviewData {
	texts: Record<Language, Card>;
	/** The lesson's machines. Empty for a sandbox. */
	nodes: PreviewNode[];
	/** A selector for the embeds that begin with a question which the picture answers. They show the machines instead. */
	asking: string;
	styles: string;
}

/** The Swarmlab logo, as 24×24 SVG paths. */
export const MARK: readonly Tree[] = [
	['path', { class: 'leader', d: 'M12 1.05 16.76 3.8v5.5L12 12.05 7.24 9.3V3.8z' }],
	['path', { class: 'full', d: 'M6.71 10.45 11.47 13.2v5.5l-4.76 2.75L1.95 18.7v-5.5z' }],
	['path', { d: 'M17.29 10.45 22.05 13.2v5.5l-4.76 2.75L12.53 18.7v-5.5z' }]
];

/** @param page the lesson's URL on the full site */
export function drawPreview(card: Card, nodes: readonly PreviewNode[], page: string, isWatched: boolean): Tree[] {
	const offer = (isWatched && card.watchOffer) || card.offer;
	return [
		card.header,
		card.picture ?? ['div', { class: 'diagram' }, ['span', {}, card.machines], drawNodes(nodes)],
		['div', { class: 'start' }, ...offer, ['span', {}, `${card.loads} `, link(page, card.open)]]
	];
}

/** Renders the error that's shown when a lesson can't be loaded. */
export function drawProblem(message: string, page: string, open: string): Tree {
	return ['div', { class: 'start', role: 'alert' }, ['b', {}, message], link(page, open)];
}

const link = (href: string, text: string): Tree => ['a', { href, target: '_blank' }, text];

export const button = (text: string): Tree => [
	'button',
	{},
	['svg', { width: 12, height: 12 }, ['path', { class: 'play', d: 'M2 1v10l9-5z' }]],
	text
];
