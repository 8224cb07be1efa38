import type { Component } from 'svelte';
import { render } from 'svelte/server';

/** Rendered HTML, and the stylesheets of the components that it uses. */
export interface Rendered {
	html: string;
	styles: string[];
}

/**
 * Renders a Svelte component to HTML.
 * @param idPrefix makes the component's IDs unique within a page
 */
export function renderComponent<Props extends object>(
	component: Component<Props>,
	props: NoInfer<Props>,
	idPrefix = ''
): Rendered {
	const { head, body } = render(component as Component, { props, idPrefix });
	return {
		html: body,
		styles: [...head.matchAll(/<style[^>]*>([^]*?)<\/style>/g)].map(([, css]) => css!)
	};
}

/** Combines stylesheets into one `<style>` element, without duplicates. */
export function styleElement(styles: readonly string[]): string {
	const css = [...new Set(styles)].join('');
	return `<style>${css.replace(/\/\*[^]*?\*\//g, '').replace(/\s+/g, ' ')}</style>`;
}
