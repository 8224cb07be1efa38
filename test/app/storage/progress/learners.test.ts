import { expect, it } from 'vitest';
import { PageStorage } from '../../../../src/app/storage/storage.ts';
import { TestBox } from '../box.ts';

it('progress and machines are stored per learner, and settings are shared', () => {
	const box = new TestBox({ 'swarmlab.version': '2', 'swarmlab.progress.one': '"first"', 'swarmlab.theme': '"dark"' });
	const first = new PageStorage(() => box);
	const second = first.of('00af31');
	expect(second.read('progress.one')).toBeUndefined();
	second.write('progress.one', '"second"');
	second.write('world.w', '{}');
	second.write('theme', '"light"');
	expect([first.read('progress.one'), first.read('theme')]).toEqual(['"first"', '"light"']);
	expect(first.keys('')).toEqual(expect.not.arrayContaining(['world.w']));
	expect(second.keys('progress.')).toEqual(['progress.one']);
	expect(first.learners()).toEqual(['', '00af31']);
	expect(second.keyOf('swarmlab.of.00af31.progress.one')).toBe('progress.one');
	expect(first.keyOf('swarmlab.of.00af31.progress.one')).toBeUndefined();

	first.write('current', '"00af31"');
	expect(first.read('progress.one')).toBe('"first"');
	expect(new PageStorage(() => box).read('progress.one')).toBe('"second"');
});
