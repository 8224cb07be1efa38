// Renders a post's Markdown roughly as a site generator would, so that one HTML reader handles both sources and built
// pages.
import MarkdownIt, { type StateBlock } from 'markdown-it';

/** HTML attribute that holds the source line number of a code block, hint or paragraph. */
export const SOURCE_LINE = 'data-source-line';

/** Maximum length of a fence's info string that is parsed. */
const MAX_INFO_LENGTH = 500;
const FRONT_MATTER = /^(---|\+\+\+)[ \t]*\n[^]*?\n\1[ \t]*(?=\n|$)/;
const FENCE = /^[ \t>]*(?:(?:[-*+]|\d+[.)]) +)?(`{3,}(?![^`]*`)|~{3,}(?!~))(.*)$/;
/** Fence for code blocks converted from template tags. It's long, so that fences inside the block don't close it. */
const OWN_FENCE = '~~~~~~~~';

export function markdownToHtml(source: string, isMdx: boolean): string {
	const markdown = new MarkdownIt({ html: true });
	const { escapeHtml } = markdown.utils;
	const { rules } = markdown.renderer;
	if (isMdx) markdown.disable('code');
	markdown.block.ruler.before('html_block', 'html_beside_code', htmlBesideCode);
	markdown.block.ruler.before('code', 'indented_fence', indentedFence);
	rules['fence'] = rules['code_block'] = (tokens, i) => {
		const { content, info, map, type } = tokens[i]!;
		const { language, title, hint } = readInfo(info.trim().slice(0, MAX_INFO_LENGTH));
		const line = String(map![0] + (type === 'fence' ? 2 : 1));
		const attributes = Object.entries({ 'data-lang': language, title, 'data-swarmlab': hint, [SOURCE_LINE]: line });
		const written = attributes.map(([name, value]) => (value ? ` ${name}="${escapeHtml(value)}"` : ''));
		return `<pre${written.join('')}><code>${escapeHtml(content)}</code></pre>\n`;
	};
	rules['html_block'] = (tokens, i) =>
		withoutJsx(withSourceLines(tokens[i]!.content, tokens[i]!.map![0] + 1), escapeHtml);
	rules['html_inline'] = (tokens, i) => withoutJsx(tokens[i]!.content, escapeHtml);
	rules['paragraph_open'] = (tokens, i) => (tokens[i]!.hidden ? '' : `<p ${SOURCE_LINE}="${tokens[i]!.map![0] + 1}">`);
	rules['list_item_open'] = (tokens, i) => `<li ${SOURCE_LINE}="${tokens[i]!.map![0] + 1}">`;
	return markdown.render(withoutTemplates(source.replace(FRONT_MATTER, (all) => all.replace(/.+/g, ''))));
}

/** Adds `SOURCE_LINE` to the elements that can be a code block, a hint or a paragraph. */
export function withSourceLines(html: string, firstLine: number): string {
	const TAG = /<(?:pre|div|p|li|span(?= data-swarmlab))(?=[\s>]|$)/gi;
	return html
		.split('\n')
		.map((line, i) => line.replace(TAG, `$& ${SOURCE_LINE}=${firstLine + i} `))
		.join('\n');
}

/**
 * Parses a fence's info string, such as `yaml title="a.yml"`, `yaml [a.yml]`, `yaml:a.yml`, `yaml a.yml`, `sh{1,3}`,
 * `{.sh}` or Play with Docker's `.term1`.
 */
function readInfo(info: string): Record<'language' | 'title' | 'hint', string | undefined> {
	const valueOf = (names: string): string | undefined =>
		new RegExp(`\\b(?:${names})=(?:"([^"]*)"|'([^']*)'|([^\\s,}]+))`).exec(info)?.slice(1).join('');
	const bare = /^(?:\S* +\[([^\]]+)\]|[\w+-]*[: ] *([\w~/-]*\.[\w./-]+|Dockerfile)(?=\s|$))/.exec(info);
	return {
		language: /^(?:\{ *)?\.?([\w+-]+)(?![\w+=-])/.exec(info)?.[1],
		title: valueOf('title|file|filename') ?? bare?.slice(1).join(''),
		hint: valueOf('data-swarmlab')
	};
}

/** Converts Liquid, Hexo, Hugo, MkDocs and MDX tags to plain Markdown, preserving line numbers. */
function withoutTemplates(source: string): string {
	let fence: string | undefined;
	let commentEnd: RegExp | undefined;
	const plain = (line: string, i: number, lines: string[]): string => {
		if (fence === undefined && commentEnd === undefined) {
			if (/^\s*\{%-? *comment *-?%\}/.test(line)) commentEnd = /\{%-? *endcomment/;
			else if (/^\s*\{\/\*/.test(line)) commentEnd = /\*\/\}/;
		}
		if (commentEnd) {
			if (commentEnd.test(line)) commentEnd = undefined;
			return '';
		}
		// A Hugo shortcode that only groups tabs isn't a code block itself.
		if (fence === undefined && /^\s*\{\{[<%] *codeblock /.test(line) && lines[i + 1]?.includes('codeblock-tab '))
			return '';
		if (fence === undefined) line = asMarkdown(line);
		else if (fence === OWN_FENCE)
			line = line.replace(/^(\s*)\{(?:%-? *end|\{[<%] *\/ *)(?:highlight|code).*/, `$1${OWN_FENCE}`);
		const [, marks, info = ''] = FENCE.exec(line) ?? [];
		if (fence === undefined) fence = marks;
		else if (marks?.startsWith(fence) && info.trim() === '') fence = undefined;
		return line;
	};
	return source
		.replace(/\{%-? *(?:end)?raw *-?%\}/g, '')
		.split('\n')
		.map(plain)
		.join('\n');
}

function asMarkdown(line: string): string {
	const [, indent, tag, rest = ''] =
		/^(\s*)\{(?:%-?|\{[<%]) *(highlight|codeblock-tab|codeblock|code)(?![\w-])([^%>]*)[%>]\}+\s*$/.exec(line) ?? [];
	if (tag === 'highlight' || tag === 'codeblock-tab')
		return `${indent}${OWN_FENCE}${/[\w+]+(?:-\w+)?/.exec(rest)?.[0] ?? ''}`;
	const language = /\blang(?:uage)?[:=]"?([\w+-]+)"?/;
	if (tag) return `${indent}${OWN_FENCE}${language.exec(rest)?.[1] ?? 'text'} ${rest.replace(language, '').trim()}`;
	if (/^(?:\{\{[<%][^{}]*\}\}|\{%[^%]*%\}|\{:.*\}|:::+ ?[\w-]*|import (?=.* from ['"]).*)$/.test(line.trim()))
		return '';
	// Turn MkDocs notes and tabs into list items, because their content is indented the same way.
	return line.replace(/^(\s*)(?:!!!|\?\?\?\+?|===) +(?=["\w])/, '$1-   ');
}

const lineOf = (state: StateBlock, line: number): string =>
	state.src.slice(state.bMarks[line]! + state.tShift[line]!, state.eMarks[line]);

/**
 * A markdown-it rule that parses HTML blocks like MDX, Jekyll and MkDocs. Unlike in CommonMark, a fence ends the block,
 * and a blank line inside `<pre>` doesn't.
 */
function htmlBesideCode(state: StateBlock, start: number, limit: number): boolean {
	if (!/^<\/?(?:div|details|summary|figure|section|swarm-lab|[A-Z]\w*)(?:[\s/>]|$)/.test(lineOf(state, start)))
		return false;
	let end = start;
	for (let isInPre = false; end < limit; end++) {
		const line = lineOf(state, end);
		if (!isInPre && (line === '' || FENCE.test(line))) break;
		if (/<\/?pre\b/.test(line)) isInPre = line.lastIndexOf('<pre') > line.lastIndexOf('</pre');
	}
	const token = state.push('html_block', '', 0);
	token.map = [start, end];
	token.content = state.getLines(start, end, state.blkIndent, true);
	state.line = end;
	return true;
}

/** A markdown-it rule that accepts fences at any indentation, like MDX and MkDocs. */
function indentedFence(state: StateBlock, start: number, limit: number): boolean {
	const indent = state.sCount[start]!;
	const [, marks, info = ''] = /^(`{3,}|~{3,}(?!~))([^`]*)$/.exec(lineOf(state, start)) ?? [];
	if (!marks || indent - state.blkIndent < 4) return false;
	let end = start + 1;
	while (end < limit && !lineOf(state, end).startsWith(marks)) end++;
	const token = state.push('fence', 'code', 0);
	token.info = info;
	token.map = [start, end];
	token.content = state.getLines(start + 1, end, indent, true);
	state.line = Math.min(limit, end + 1);
	return true;
}

/** Converts JSX string expressions, such as `<pre>{"a\nb"}</pre>`, and self-closing tags to HTML. */
function withoutJsx(html: string, escapeHtml: (text: string) => string): string {
	const unescape = (text: string): string =>
		text.replace(/\\([^])/g, (_, next: string) => ({ n: '\n', t: '\t' })[next] ?? next);
	return html
		.replace(
			/(data-swarmlab=|>\s*)\{(["'`])((?:\\[^]|(?!\2)[^\\])*)\2\}/g,
			(_, before: string, _quote, text: string) =>
				before.endsWith('=') ? `${before}"${escapeHtml(unescape(text))}"` : `>${escapeHtml(unescape(text))}`
		)
		.replace(/<(div|span|script|swarm-lab|[A-Z]\w*)(\s(?:"[^"]*"|[^"<>])*)?\/>/g, '<$1$2></$1>');
}
