import type { Language } from '../../../core/locale/languages.ts';
import { drawNodes, type PreviewNode } from './nodes.ts';
import type { Tree } from './tree.ts';

/** What a preview says. The texts come from the build (site/embed-files.ts), so that this script stays small. */
export interface PreviewTexts {
	title: string;
	/** How long it takes. */
	aside: string;
	machines: string;
	head: string;
	text: string;
	start: string;
	/** On the button below a block of commands. */
	run: string;
	/** In place of that button, if the page has no such block. */
	noCode: string;
	starting: string;
	/** What it loads. */
	loads: string;
	open: string;
	/** Names the frame. */
	frame: string;
}

/** What a site has in embed/ID.js for each lesson, and in files such as embed/_sandbox.js for everything else. */
export interface PreviewData {
	texts: Record<Language, PreviewTexts>;
	/** [] for a sandbox. */
	nodes: PreviewNode[];
	styles: string;
	mark: Tree;
}

/** The product's mark, on a grid of 24. */
export const MARK: readonly Tree[] = [
	['path', { class: 'leader', d: 'M12 1.05 16.76 3.8v5.5L12 12.05 7.24 9.3V3.8z' }],
	['path', { class: 'full', d: 'M6.71 10.45 11.47 13.2v5.5l-4.76 2.75L1.95 18.7v-5.5z' }],
	['path', { d: 'M17.29 10.45 22.05 13.2v5.5l-4.76 2.75L12.53 18.7v-5.5z' }]
];

/** @param page the address of the same lesson on a page of its own */
export function drawPreview(t: PreviewTexts, mark: Tree, nodes: readonly PreviewNode[], page: string): Tree[] {
	return [
		['header', {}, mark, ['b', {}, t.title], ['span', {}, t.aside]],
		['div', { class: 'diagram' }, ['span', {}, t.machines], drawNodes(nodes)],
		[
			'div',
			{ class: 'start' },
			['b', {}, t.head],
			['span', {}, t.text],
			button(t.start),
			['span', {}, `${t.loads} `, link(page, t.open)]
		]
	];
}

/** In place of a lesson that can't be shown. */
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
