import { expect, it } from 'vitest';
import { firstThatFits, textWidth, wrap, wrapName } from '../../../../src/app/cluster/diagrams/layout/text.ts';

/** Returns a width in px that fits `count` characters of the 10 px monospace font, each of which is 6 px wide. */
const letters = (count: number): number => count * 6 + 1;

it('a label uses the first wording that fits, and is omitted if none does', () => {
	const label = (width: number): string => firstThatFits(['shop_web.1', 'web.1'], letters(width), 10, 'mono');
	expect([10, 9, 4].map(label)).toEqual(['shop_web.1', 'web.1', '']);
});

it('a name wraps after punctuation if possible, otherwise anywhere, and loses no characters', () => {
	expect(wrapName('shop_web-server.12', letters(9), 10)).toEqual(['shop_web-', 'server.12']);
	expect(wrapName('wordpress', letters(5), 10)).toEqual(['wordp', 'ress']);
});

it('a sentence breaks after a clause if that takes no more lines', () => {
	expect(wrap('2 of 4 managers, no changes', letters(20), 10, 'mono')).toEqual(['2 of 4 managers,', 'no changes']);
	expect(wrap('2/4 个管理节点，无法修改集群', 135, 10, 'mono')).toEqual(['2/4 个管理节点，', '无法修改集群']);
});

it('no line of a sentence is too wide or begins with punctuation, and no word is lost', () => {
	const sentence = 'mgr4 缺少最新的 9 个条目，但自己无从得知（mgr1 是领导者）。';
	for (let width = 50; width < 400; width += 7) {
		const lines = wrap(sentence, width, 12);
		expect(lines.join('').replaceAll(' ', '')).toBe(sentence.replaceAll(' ', ''));
		expect(lines.filter((line) => textWidth(line, 12) > width || /^[，。）]/.test(line))).toEqual([]);
	}
});
