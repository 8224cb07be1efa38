import { expect, it } from 'vitest';
import { ageOf } from '../../src/languages/narration/age.ts';

it('says how long ago an event happened, unless it has only just happened', () => {
	expect([-500, 9000, 27_000, 61_000, 7_300_000].map((ms) => ageOf(ms, 'en'))).toEqual([
		undefined,
		undefined,
		'20 seconds ago',
		'1 minute ago',
		'2 hours ago'
	]);
	expect(ageOf(200_000, 'zh-CN')).toBe('3 分钟前');
});
