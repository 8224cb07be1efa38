import { expect, test } from 'vitest';
import { tiePunctuation } from '../../src/common/tie-punctuation.ts';

test.each([
	['Run <code>a</code>. Then', 'Run [<code>a</code>.] Then'],
	['(<code>a</code> or <code>b</code>),', '[(<code>a</code>] or [<code>b</code>),]'],
	['（<code>a</code>、<code>b</code>）', '[（<code>a</code>、][<code>b</code>）]'],
	['Run <code>a.</code> now.', 'Run <code>a.</code> now.']
])('keeps the punctuation attached in %s', (html, tied) => {
	expect(tiePunctuation(html)).toBe(tied.replaceAll('[', '<span class="tied">').replaceAll(']', '</span>'));
});
