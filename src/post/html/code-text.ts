// Recovers the text that an author wrote from a highlighter's markup.
import { classOf, isBlank, isControl, isElement, isText } from './nodes.ts';

const NUMBER_CLASS = /gutter|line[-_]*n[ou]|numbering|(?:^|[\s-])(?:lnt?|lnr|gl|nums|numbers|blob-num)(?:\s|$)/i;
/** Inline styles that identify line numbers in highlighters that don't use classes. */
const NUMBER_STYLE = /user-select|margin|padding/;
const LINE_CLASS = /(?:^|\s)(?:(?:code|token|highlight|grvsc)-)?line(?:\s|$)/;
const TOOL_CLASS = /copy|clipboard|toolbar|annotation|conum|CodeMirror-(?:measure|cursors)/i;

/** Returns true if the element holds line numbers. It may be empty if the numbers are drawn with CSS. */
export function isGutter(element: Element): boolean {
	const isSetApart =
		NUMBER_CLASS.test(classOf(element)) ||
		(element.localName === 'td' && element.nextElementSibling !== null) ||
		(NUMBER_STYLE.test(element.getAttribute('style') ?? '') && element.nextSibling !== null && !isBlank(element));
	// Exclude code lines, which can also have a line-number class and be empty or numeric.
	const isRow = element.localName === 'tr' || LINE_CLASS.test(classOf(element));
	return isSetApart && !isRow && /^[\d\s.:|]*$/.test(element.textContent);
}

/** Returns true if the element represents a line, and so implies a line break. */
const isLine = (element: Element): boolean =>
	/^(?:div|li|p|pre|tr)$/.test(element.localName) ||
	LINE_CLASS.test(classOf(element)) ||
	element.hasAttribute('data-line') ||
	(element.localName === 'code' &&
		element.parentElement?.localName === 'pre' &&
		element.nextSibling?.nodeName === 'CODE');

const isTool = (element: Element): boolean =>
	isControl(element) ||
	(element.localName !== 'code' && TOOL_CLASS.test(classOf(element)) && !element.querySelector('code'));

/**
 * Returns the child nodes that contain code. If a <pre> wraps its text in <code>, its other children are labels and
 * buttons.
 */
function contentOf(block: Element): Node[] {
	const nodes = [...block.childNodes];
	const hasOwnText = nodes.some((node) => isText(node) && !isBlank(node));
	if (hasOwnText || !nodes.some((node) => node.nodeName === 'CODE')) return nodes;
	return nodes.filter((node) => isText(node) || /^(?:CODE|BR|SAMP|KBD)$/.test(node.nodeName));
}

/** Returns a block's code without line numbers, buttons or surrounding blank lines. */
export function codeText(block: Element): string {
	const written: string[] = [];
	/** True after a line element has ended. A newline is then added, unless the markup has its own. */
	let needsNewline = false;
	const isInLine = (): boolean => written.at(-1)?.endsWith('\n') === false;

	function write(text: string): void {
		if (text === '') return;
		written.push(needsNewline && !/^\r?\n/.test(text) ? `\n${text}` : text);
		needsNewline = false;
	}

	function visit(node: Node): void {
		if (isText(node) && !/^(?:TABLE|TBODY|TR|OL|UL)$/.test(node.parentNode!.nodeName)) write(node.data);
		if (!isElement(node) || isTool(node) || isGutter(node)) return;
		if (node.localName === 'br') return write('\n');
		const endsLine = isLine(node);
		if (endsLine && (needsNewline || isInLine())) write('\n');
		const start = written.length;
		// Include prompts from `data-prefix`, which some themes use to keep them out of copied text.
		const prompt = node.getAttribute('data-prefix') ?? '';
		if (/[$#>]$/.test(prompt)) write(`${prompt} `);
		for (const child of node.childNodes) visit(child);
		if (endsLine && (written.length === start || isInLine())) needsNewline = true;
	}

	for (const node of contentOf(block)) visit(node);
	return written
		.join('')
		.replace(/\r\n?/g, '\n')
		.replaceAll('\u00a0', ' ')
		.replaceAll('\u200b', '')
		.replace(/^ $/gm, '')
		.replace(/^\s*\n/, '')
		.trimEnd();
}
