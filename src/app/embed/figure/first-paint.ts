import { frameUrl } from '../frame-url.ts';
import type { Resize } from '../protocol.ts';

/**
 * Applies the theme to a figure's static preview and reports its height, before the interactive scripts have loaded.
 */
export function prepareStill(): void {
	setTheme(frameUrl.searchParams.get('theme'));
	// Hide the scrollbar, which would shift the layout until <swarm-lab> has resized the frame.
	if (frameUrl.searchParams.has('page')) document.documentElement.style.scrollbarWidth = 'none';
	const markMissing = (): void => document.documentElement.setAttribute('data-missing', '');
	addEventListener('error', ({ target }) => target instanceof HTMLScriptElement && markMissing(), true);
	document.addEventListener(
		'readystatechange',
		() => {
			for (const { style, dataset } of document.querySelectorAll<HTMLElement>('[data-style]'))
				style.cssText = dataset['style']!;
			watchHeight((height) => parent.postMessage({ type: 'swarm-lab:resize', height } satisfies Resize, '*'));
		},
		{ once: true }
	);
}

export function setTheme(theme: string | null): void {
	const { dataset } = document.documentElement;
	if (theme === 'light' || theme === 'dark') dataset['theme'] = theme;
	else delete dataset['theme'];
}

export const currentHeight = (): number => Math.ceil(document.getElementById('app')!.getBoundingClientRect().height);

/** Calls `report` with the figure's height, initially and on every change. */
export function watchHeight(report: (height: number) => void): void {
	const container = document.getElementById('app')!;
	let last = 0;
	const measure = (): void => {
		const height = currentHeight();
		if (height > 0 && innerWidth > 0 && height !== last) report((last = height));
	};
	new ResizeObserver(measure).observe(container);
	// Also measure on load, because browsers don't run a ResizeObserver while the frame is off-screen.
	addEventListener('load', measure);
}
