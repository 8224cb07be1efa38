// Reads rendered HTML as a person or a screen reader would: sentences, labels, table rows, arrows, and the colour of a bar.
import { parseHTML } from 'linkedom';
import { arrowsIn } from './arrows.ts';

export interface Statement {
	text: string;
	/** The task, service, machine or site in whose mark or row the text stands, or ''. */
	task: string;
	service: string;
	machine: string;
	site: string;
	/** The headings of the table in which the text is a row. */
	head: string[];
	/** The name of the mark in which the text stands, as a screen reader says it, or ''. */
	label: string;
	/** All texts of the same diagram, which tell what it's about. */
	page: readonly string[];
	/** True if the text's mark says "at the last report". */
	isReported: boolean;
	/** True in a speech bubble of Raft. */
	isBubble: boolean;
	/** True in the line below the picture, which speaks about one event. */
	isLine: boolean;
}

const wordsOf = (text: string | null): string => (text ?? '').replace(/\s+/g, ' ').trim();
const sentencesOf = (text: string): string[] =>
	text.split(/(?<=\.) (?!This counts)/).map((one) => one.replace(/\.$/, ''));

function statementAt(element: Element, text: string, page: readonly string[]): Statement {
	const around = (name: string): string => element.closest(`[${name}]`)?.getAttribute(name) ?? '';
	return {
		text,
		page,
		head: [...(element.closest('table')?.querySelectorAll('thead th') ?? [])].map((th) => wordsOf(th.textContent)),
		label: wordsOf(around('aria-label')),
		task: /^task (\S+)/.exec(around('data-mark'))?.[1] ?? around('data-row'),
		service: around('data-service'),
		machine:
			around('data-machine') || around('data-on') || around('data-timer') || around('data-bubble').split(' ')[0]!,
		// In the text version, a site's status follows the sentence that names it.
		site: around('data-site') || (/^Visitors to (?:port )?(\S+)$/.exec(page.at(-1) ?? '')?.[1] ?? ''),
		isBubble: around('data-bubble') !== '',
		isLine: element.hasAttribute('data-line'),
		isReported: /last report/.test(element.closest('[data-mark]')?.textContent ?? '')
	};
}

/** Returns true if a line of an SVG continues the line above it. */
function continues(line: Element | null): boolean {
	const above = line?.previousElementSibling;
	if (line?.localName !== 'text' || above?.localName !== 'text' || line.closest('[data-mark]')) return false;
	const gap = Number(line.getAttribute('y')) - Number(above.getAttribute('y'));
	const isAlike = ['x', 'class'].every((name) => line.getAttribute(name) === above.getAttribute(name));
	return isAlike && gap > 0 && gap < 18 && line.classList.contains('sans') && /^[a-z]/.test(wordsOf(line.textContent));
}

export function statementsIn(html: string): Statement[] {
	const { document } = parseHTML(`<html><body>${html}</body></html>`);
	const found: Statement[] = [];
	const page: string[] = [];
	const add = (element: Element, texts: string[]): void => {
		for (const text of texts.filter(Boolean)) {
			found.push(statementAt(element, text, page));
			page.push(text);
		}
	};
	for (const element of document.querySelectorAll('desc, p, text, option, tbody tr, [aria-label]')) {
		const text = wordsOf(element.getAttribute('aria-label') ?? element.textContent);
		if (element.localName === 'tr') {
			const caption = wordsOf(element.closest('table')!.querySelector('caption')!.textContent);
			add(element, [`${caption}: ${[...element.children].map((cell) => wordsOf(cell.textContent)).join('|')}`]);
		} else if (element.localName === 'text') {
			if (continues(element)) continue;
			const lines = [text];
			for (let next = element.nextElementSibling; continues(next); next = next!.nextElementSibling)
				lines.push(wordsOf(next!.textContent));
			add(element, sentencesOf(lines.join(' ')));
		} else if (element.getAttribute('role') !== 'region') add(element, sentencesOf(text));
	}
	// The bars' looks tell versions apart, unless the legend says that they stand for a tag's images.
	const hasImages = html.includes('old image with the same tag');
	const [first, ...bars] = hasImages
		? []
		: document.querySelectorAll('[data-on] > rect.listening, [data-on] > rect.running');
	for (const bar of bars) {
		const isAlike = bar.classList.contains('solid') === first!.classList.contains('solid');
		add(bar, [`(a bar ${isAlike ? 'like' : 'unlike'} that of ${first!.parentElement!.getAttribute('data-mark')})`]);
	}
	for (const { stop, text } of arrowsIn(document)) add(stop, [text]);
	return found;
}
