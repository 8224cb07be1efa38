import { expect, it } from 'vitest';
import { lastSentence, withStop } from '../../../../src/app/course/lesson/questions/result-text.ts';

it.each([
	['You turn <code>mgr1</code> back on. Does it lead again?', 'Does it lead again?'],
	['Is <code>web.1</code> at 10.0.0.9?', 'Is <code>web.1</code> at 10.0.0.9?'],
	['你重新打开 <code>mgr1</code>。它还会成为领导者吗？', '它还会成为领导者吗？'],
	['<em>Think first. Does it lead</em> again?', '<em>Think first. Does it lead</em> again?']
])('the question in "%s" is "%s"', (ask, last) => {
	expect(lastSentence(ask)).toBe(last);
});

it('a choice ends with exactly one full stop', () => {
	expect(['No', 'No.', '<code>Ready</code>'].map((one) => withStop(one, '.'))).toEqual([
		'No.',
		'No.',
		'<code>Ready</code>.'
	]);
});
