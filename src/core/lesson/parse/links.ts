import MarkdownIt from 'markdown-it';
import { termIn, type Glossary } from '../course/glossary.ts';
import { unknownWord } from '../lesson-error.ts';
import { diagramsOf, type Lesson } from '../lesson-types.ts';

/** Creates the Markdown renderer for lessons. Raw HTML and script URLs are disabled. */
export function lessonMarkdown(): ReturnType<typeof MarkdownIt> {
	const markdown = new MarkdownIt({ html: false, linkify: false, typographer: false });
	markdown.validateLink = (url) => /^(https?:|#|term:|mark:|browser:)/.test(url) || isPicture(url);
	addLinkRules(markdown);
	addImageRule(markdown);
	return markdown;
}

/** Validates `term:` and `mark:` links, and adds the linked glossary terms to the lesson. */
export function readLinks(
	body: string,
	firstLine: number,
	lesson: Lesson,
	glossary: Glossary,
	report: (line: number, problem: string) => void
): void {
	body.split('\n').forEach((text, i) => {
		for (const [, scheme, target = ''] of text.matchAll(/\]\((term|mark):([^)\s]{0,200})\)/g)) {
			const line = firstLine + i;
			if (scheme === 'term') {
				const term = termIn(glossary, target, lesson.language);
				if (!term) report(line, unknownWord(`the glossary has no term \`${target}\``, target, [...glossary.keys()]));
				else if (!lesson.terms.some(({ id }) => id === target)) lesson.terms.push(term);
			} else {
				const parts = target.split('/');
				if (parts.length > 2 || parts.some((part) => part === ''))
					report(
						line,
						`can't read the link \`mark:${target}\`. Write \`mark:name\` or \`mark:diagram/name\`, such as \`mark:raft/mgr1\`.`
					);
				const diagrams: readonly string[] = diagramsOf(lesson.cluster);
				if (parts.length === 2 && !diagrams.includes(parts[0]!))
					report(line, unknownWord(`there's no diagram \`${parts[0]!}\``, parts[0]!, diagrams));
			}
		}
	});
}

/** Returns true if the URL is a relative path to an image in the lesson's folder. */
export function isPicture(url: string): boolean {
	return /^(?!.*\.\.)[\w%][\w%./-]*\.(png|jpe?g|gif|svg|webp|avif)$/i.test(url);
}

/**
 * Adds the rendering rule for images. Remote images are replaced by their alt text, because the page loads nothing from
 * other sites.
 */
function addImageRule({ renderer, utils }: ReturnType<typeof MarkdownIt>): void {
	renderer.rules['image'] = (tokens, index, options, env) => {
		const token = tokens[index]!;
		const source = String(token.attrGet('src') ?? '');
		const description = utils.escapeHtml(renderer.renderInlineAsText(token.children ?? [], options, env));
		return isPicture(source) ? `<img src="${utils.escapeHtml(source)}" alt="${description}">` : description;
	};
}

/**
 * Adds the rendering rules for links. `term:`, `mark:` and `browser:` links act within the page, so they become
 * buttons. Other links open in a new tab, to keep the simulation running.
 */
function addLinkRules(markdown: ReturnType<typeof MarkdownIt>): void {
	const { rules, renderToken } = markdown.renderer;
	const closing: string[] = [];
	rules['link_open'] = (tokens, index, options) => {
		const token = tokens[index]!;
		const url = String(token.attrGet('href') ?? '');
		const [, scheme, target = ''] = /^(term|mark|browser):(.*)$/.exec(url) ?? [];
		closing.push(scheme ? '</button>' : '</a>');
		if (scheme === 'term')
			return `<button type="button" class="term" aria-haspopup="dialog" data-term="${markdown.utils.escapeHtml(target)}">`;
		if (scheme === 'mark')
			return `<button type="button" class="jump" data-points-at="${markdown.utils.escapeHtml(decodeURIComponent(target))}">`;
		if (scheme === 'browser')
			return `<button type="button" class="jump" data-browse="${markdown.utils.escapeHtml(target)}">`;
		token.attrSet('target', '_blank');
		token.attrSet('rel', 'noreferrer');
		return renderToken.call(markdown.renderer, tokens, index, options);
	};
	rules['link_close'] = () => closing.pop() ?? '</a>';
}
