/**
 * The script loaded for `<swarm-lab figure>`. Figures need no preview, because their frame starts with a static picture
 * and reports its own height.
 */
import type { Resize } from '../protocol.ts';
import type { CodeScript } from './code.ts';
import { frameOf } from './figure-list.ts';
import { load } from './load.ts';
import { whenParsed } from './parsed.ts';

export interface FigureScript {
	/**
	 * Prepares the iframe for the element's figure.
	 * @param address the lab URL, which holds the embed options
	 * @param size the element's `:host` rule
	 * @returns the figure's URL, or undefined if the site can't be reached
	 */
	prepare?(
		lab: HTMLElement,
		frame: HTMLIFrameElement,
		address: string,
		size: CSSStyleDeclaration
	): Promise<string | undefined>;
}

(document.currentScript as FigureScript).prepare = async (lab, frame, address, size) => {
	const { search, searchParams } = new URL(address);
	const name = searchParams.get('figure')!.trim();
	const found = await frameOf(name, searchParams.get('lang')!);
	if (!found) return undefined;
	const { url, title } = found;
	url.search = search;
	// Put the source in the fragment, which isn't sent to servers and so isn't subject to their length limits.
	if (name === '') url.hash = String(new URLSearchParams({ text: await textIn(lab) }));
	frame.title = lab.title || title;
	frame.loading = lab.getAttribute('loading') === 'eager' ? 'eager' : 'lazy';
	// Show the static picture without waiting for the frame's scripts.
	frame.style.opacity = '1';
	Object.assign(frame.parentElement!.style, { border: '0', borderRadius: '0', background: 'none' });
	addEventListener('message', ({ source, data }: MessageEvent<Resize | undefined>) => {
		if (source !== frame.contentWindow || data?.type !== 'swarm-lab:resize') return;
		size.height = `${data.height}px`;
		size.aspectRatio = '';
	});
	return url.href;
};

/** Returns a custom figure's source: the element's content or, with `for`, the code block above the element. */
async function textIn(lab: HTMLElement): Promise<string> {
	await whenParsed();
	if (lab.hasAttribute('for') || lab.querySelector('pre')) {
		const code = await (await load<CodeScript>('embed-code.js')).block?.read(lab);
		if (code && !lab.querySelector(':scope > :is(script, template)')) return code;
	}
	const holder = lab.querySelector('script, template, pre') ?? lab;
	return (holder instanceof HTMLTemplateElement ? holder.content : holder).textContent;
}
