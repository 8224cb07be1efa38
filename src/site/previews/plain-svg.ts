// Applies the components' CSS to a rendered diagram. The result needs no custom properties and only class selectors, so
// it works in an image, in a host page's shadow DOM and in a rasteriser.
import { createHash } from 'node:crypto';
import { parseHTML } from 'linkedom';
import { parse, type Container } from 'postcss';
import type { Tree } from '../../app/embed/loader/tree.ts';
import type { Rendered } from '../stills/render-component.ts';
import type { Picture, Theme } from './picture.ts';

type Declarations = Record<string, string>;
interface Rule {
	selector: string;
	specificity: number;
	/** The classes without which the selector can't match. Checking them first saves most queries. */
	needs: string[];
	declarations: Declarations;
}

const PAINTING = /^(?:fill|stroke|font-(?:size|weight|family)|text-(?:anchor|decoration)|opacity|paint-order|color)\b/;
const NOT_DRAWN = /^(?:class|style|role|tabindex|on.*|aria-.*|data-.*)$/;
/** Matches the selectors of states that a picture is never in. */
const INTERACTIVE = /:(?:hover|focus|active)|::/;
/** The text style that the page's body gives its diagrams. */
const BODY: Declarations = { 'font-family': 'var(--sans)', 'font-size': '13px', 'font-weight': '500' };
/** The fonts of a picture, which can't use the page's web fonts. */
const FONTS: Declarations = {
	'--sans': 'system-ui,sans-serif',
	'--mono': 'ui-monospace,Menlo,Consolas,monospace'
};

/**
 * Converts the drawing in a rendered diagram. Returns undefined if it has none.
 * @param tokens the text of tokens.css
 */
export function plainSvg({ html, styles }: Rendered, tokens: string): Picture | undefined {
	const { document } = parseHTML(`<html><body>${html}</body></html>`);
	const root = document.querySelector('svg[data-drawing]');
	if (!root) return undefined;
	const cascade = new Map<Element, Declarations>([[root, { ...BODY, color: 'var(--ink)' }]]);
	const used = new Set([...html.matchAll(/class="([^"]*)"/g)].flatMap(([, names]) => names!.split(' ')));
	const rules = [...new Set(styles)]
		.flatMap(cachedRulesOf)
		.filter(({ needs }) => needs.every((name) => used.has(name)));
	for (const { selector, declarations } of rules.sort((a, b) => a.specificity - b.specificity))
		for (const element of document.querySelectorAll(selector))
			cascade.set(element, { ...cascade.get(element), ...declarations });
	const classes: Picture['classes'] = {};

	function convert(element: Element, inherited: Declarations): Tree[] {
		const own = { ...cascade.get(element), ...declarationsOf(parse(element.getAttribute('style') ?? '')) };
		const tag = element.localName.replace('clippath', 'clipPath');
		if (own['display'] === 'none' || tag === 'title' || tag === 'desc') return [];
		const variables = { ...inherited };
		for (const [name, value] of Object.entries(own)) if (name.startsWith('--')) variables[name] = value;
		const attributes: Record<string, string> = {};
		for (const { name, value } of element.attributes) {
			if (value.includes('var(')) own[name] ??= value;
			else if (!NOT_DRAWN.test(name)) attributes[name] = value.replace(/(\d\.\d\d)\d+/g, '$1');
		}
		const painting = Object.entries(own).filter(([name]) => PAINTING.test(name));
		if (painting.length > 0) {
			const css = painting.map(([name, value]) => `${name}:${withValues(value, variables)}`).join(';');
			const name = `c${hash(css)}`;
			classes[name] = { light: inTheme(css, 'light'), dark: inTheme(css, 'dark') };
			attributes['class'] = name;
		}
		const content = [...element.childNodes].flatMap((child): (Tree | string)[] => {
			if (child.nodeType === child.ELEMENT_NODE) return convert(child as Element, variables);
			return child.nodeType === child.TEXT_NODE && /^(?:text|tspan)$/.test(tag) ? [child.textContent!] : [];
		});
		return [[tag, attributes, ...content]];
	}

	const [, { width, height, viewBox = `0 0 ${width} ${height}`, ...attributes }, ...content] = convert(root, {
		...cachedRulesOf(tokens)[0]!.declarations,
		...FONTS
	})[0]!;
	const label = root.querySelector('desc')?.textContent ?? '';
	return { tree: ['svg', { ...attributes, viewBox, role: 'img', 'aria-label': label }, ...content], classes };
}

const sheets = new Map<string, Rule[]>();

function cachedRulesOf(css: string): Rule[] {
	if (!sheets.has(css)) sheets.set(css, rulesOf(css));
	return sheets.get(css)!;
}

/** Reads a stylesheet's top-level rules, one for each selector. A picture has no media queries or animations. */
function rulesOf(css: string): Rule[] {
	return parse(css)
		.nodes.filter((node) => node.type === 'rule')
		.flatMap((rule) =>
			rule.selectors
				.filter((selector) => !INTERACTIVE.test(selector))
				.map((selector) => ({
					selector,
					specificity: specificityOf(selector),
					needs: selector.split('(')[0]!.match(/(?<=\.)[\w-]+/g) ?? [],
					declarations: declarationsOf(rule)
				}))
		);
}

function declarationsOf({ nodes = [] }: Container): Declarations {
	const declarations: Declarations = {};
	for (const { prop: name, value } of nodes.filter((node) => node.type === 'decl')) {
		const [font, weight, size, family] = (name === 'font' && /^(\d+) ([\d.]+px)\S* (.*)/.exec(value)) || [];
		if (font) Object.assign(declarations, { 'font-weight': weight, 'font-size': size, 'font-family': family });
		else declarations[name] = value;
	}
	return declarations;
}

function specificityOf(selector: string): number {
	const counted = selector.replace(/:where\([^)]*\)|:not(?=\()/g, '');
	return 100 * (counted.match(/[.[:]/g)?.length ?? 0) + (counted.match(/(?:^|[\s>+~(])[a-z]/g)?.length ?? 0);
}

/** Replaces each `var()` with its value or its fallback. */
function withValues(value: string, variables: Declarations): string {
	return value.replace(/var\((--[\w-]+)(?:,((?:[^()]|\([^()]*\))*))?\)/g, (_, name: string, fallback?: string) =>
		withValues(variables[name] ?? fallback?.trim() ?? 'inherit', variables)
	);
}

/** Resolves `light-dark()` and `color-mix()`. */
function inTheme(css: string, theme: Theme): string {
	return css
		.replace(/light-dark\((#\w+),\s*(#\w+)\)/g, theme === 'light' ? '$1' : '$2')
		.replace(/color-mix\(in srgb,\s*#(\w{6}) (\d+)%,\s*#(\w{6})\)/g, (_, a: string, percent: string, b: string) => {
			const [first, second, share] = [Buffer.from(a, 'hex'), Buffer.from(b, 'hex'), Number(percent) / 100];
			const mixed = first.map((channel, i) => Math.round(channel * share + second[i]! * (1 - share)));
			return `#${Buffer.from(mixed).toString('hex')}`;
		});
}

/** Names a class after its declarations, so that several pictures can share a stylesheet. */
const hash = (css: string): string => createHash('sha256').update(css).digest('hex').slice(0, 6);
