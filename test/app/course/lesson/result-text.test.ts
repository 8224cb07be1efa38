import { expect, it } from 'vitest';
import { withStop } from '../../../../src/app/course/lesson/questions/result-text.ts';

it('a choice ends with exactly one full stop', () => {
	expect(['No', 'No.', '<code>Ready</code>'].map((one) => withStop(one, '.'))).toEqual([
		'No.',
		'No.',
		'<code>Ready</code>.'
	]);
});
