import { readdirSync, readFileSync } from 'node:fs';
import { parseHTML } from 'linkedom';
import { describe, expect, it } from 'vitest';
import { codeFor } from '../../src/post/html/code-blocks.ts';
import { postRoot, readPage } from '../../src/post/html/read-page.ts';
import type { PostPart } from '../../src/post/post-types.ts';

const pageOf = (html: string): Document => parseHTML(`<html><body>${html}</body></html>`).document;
const partsOf = (html: string): PostPart[] => readPage(pageOf(html).body).map(({ part }) => part);
const textsOf = (html: string): string[] => partsOf(html).map(({ text }) => text);
const LAB = '<swarm-lab for="prev" id="lab"></swarm-lab>';
const codeOfLab = (html: string): string | undefined => codeFor(pageOf(html).querySelector('#lab')!)?.text;

describe('a code block', () => {
	// Each file is a real highlighter's output for code.txt, with line numbers if it supports them.
	const read = (name: string): string => readFileSync(`test/support/data/highlighters/${name}`, 'utf8');
	const code = read('code.txt').trimEnd();
	const files = readdirSync('test/support/data/highlighters').filter((name) => name.endsWith('.html'));

	it('is tested with markup from 15 highlighter configurations', () => expect(files).toHaveLength(15));

	it.each(files)("has the author's text in %s", (name) => {
		const html = read(name);
		for (const block of [html, html.replaceAll('\n', '\r\n')]) {
			expect(textsOf(`<p>Run it twice:</p>${block}${block}`)).toEqual(['Run it twice:', code, code]);
			expect(codeOfLab(`${block}<p>${LAB}</p>`)).toBe(code);
		}
	});

	it.each([
		[
			'a gutter and <br>',
			'<figure><table><tr><td class="gutter"><pre>1<br>2<br></pre></td><td><pre>$ ls<br>$ id<br></pre></td></tr></table></figure>'
		],
		['an element for each line', '<pre><code><div>$ ls<br></div><div>$ id<br></div></code></pre>'],
		['lines without breaks', '<pre><span class="line">$ ls</span><span class="line">$ id</span></pre>'],
		['a <code> for each line', '<pre><code>$ ls</code><code>$ id</code></pre>'],
		[
			'buttons and labels',
			'<pre><div>bash</div><button>Copy</button><code>$ ls\n$ id<span class="copy-code-btn">复制代码</span></code><ul><li>1</li></ul></pre>'
		],
		[
			'prompts in attributes',
			'<pre><code><ol><li data-prefix="$">ls\n</li><li data-prefix="$">id\n</li></ol></code></pre>'
		],
		[
			'a copy for the dark theme',
			'<div class="language-sh"><pre class="dark">$ ls\n$ id</pre><pre class="light">$ ls\n$ id</pre></div>'
		],
		[
			'no <pre>',
			'<div class="syntaxhighlighter bash"><table><tr><td class="gutter"><div class="line number1">1</div></td><td class="code"><div class="line number1"><code>$&nbsp;</code><code>ls</code></div><div class="line number2"><code>$ id</code></div></td></tr></table></div>'
		],
		['only a paragraph', '<p><code>$ ls<br>$ id</code></p>']
	])('is read with %s', (_, html) => expect(textsOf(html)).toEqual(['$ ls\n$ id']));

	it('has its language and title', () => {
		expect(partsOf(read('expressive-code.html'))).toMatchObject([{ language: 'bash', title: 'a.sh' }]);
		expect(
			partsOf('<figure class="highlight yaml"><figcaption>a.yml</figcaption><pre>a: 1</pre></figure>')
		).toMatchObject([{ language: 'yaml', title: 'a.yml' }]);
	});
});

describe('for="prev"', () => {
	it.each([
		`<pre>ls</pre>${LAB}`,
		`<pre>ls</pre><p><b>Try it:</b> ${LAB}</p>`,
		`<pre>ls</pre><p></p><script>0</script><p><swarm-lab drill for="prev"></swarm-lab></p><div>${LAB}</div>`,
		`<pre>id</pre>${LAB.replace('><', '><pre>ls</pre><')}`
	])('finds its code in %s', (html) => expect(codeOfLab(html)).toBe('ls'));

	it.each([`<p>${LAB}</p><pre>ls</pre>`, `<pre>ls</pre><h2>Next</h2><p>${LAB}</p>`])('finds none in %s', (html) =>
		expect(codeOfLab(html)).toBeUndefined()
	);
});

describe('a page', () => {
	it('has its text, tables and hints in order, without menus and other labs', () => {
		const html = `<nav>Home</nav><table><tr><td><p>node1</p></td>\n<td>10.1.0.2</td></tr></table>
			<ol><li>Save <code>a.yml</code>:<div data-swarmlab="on node1"></div><pre data-swarmlab="fails">a: 1</pre>Done.</li></ol>
			<swarm-lab figure><pre>caption: x</pre></swarm-lab>
			<pre>caption: y</pre><p><swarm-lab figure for="prev"></swarm-lab></p>`;
		expect(partsOf(html).map(({ type, text }) => `${type} ${text}`)).toEqual([
			'text node1 | 10.1.0.2',
			'text Save `a.yml`:',
			'hint on node1',
			'hint fails',
			'code a: 1',
			'text Done.'
		]);
	});

	it("has its post extracted without the readers' comments", () => {
		const page = pageOf(
			'<main><article id="post"><pre>ls</pre></article><article id="reply"><pre>id</pre></article></main>'
		);
		expect(['', '#reply', '#none', '[['].map((selector) => postRoot(page, selector)?.id)).toEqual([
			'post',
			'reply',
			undefined,
			undefined
		]);
	});
});
