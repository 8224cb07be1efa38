import { expect, it } from 'vitest';
import type { NoteTranslator } from '../../src/languages/note-translator.ts';
import { COMPLETE_LANGUAGES, SOURCE_LANGUAGE } from '../../src/core/locale/languages.ts';
import { notes as chinese } from '../../src/languages/zh-CN/notes.ts';
import { notesInCore, VALUE } from './notes-in-core.ts';

const all = notesInCore();
/** Matches English left in a translated note. It means that a placeholder captured a phrase that needs its own translation. */
const ENGLISH = / (the|of|with|without|and|to|at|for) /;

it.each(COMPLETE_LANGUAGES.filter((one) => one !== SOURCE_LANGUAGE))(
	'every note has a row in %s/notes.ts',
	async (language) => {
		const { notes } = (await import(`../../src/languages/${language}/notes.ts`)) as { notes: NoteTranslator };
		const missing = [...all].filter(([english]) => {
			const text = notes(english);
			return !text || ENGLISH.test(text) || text.split(VALUE).length !== english.split(VALUE).length;
		});
		expect(missing).toEqual([]);
		console.log(`${all.size} notes`);
		expect(all.size).toBeGreaterThan(150);
	}
);

it('translates lists, copies what the learner wrote, and leaves unknown notes alone', () => {
	expect(chinese("Swarmlab doesn't simulate nginx's directives a, $& and 3 more, so they have no effect here.")).toBe(
		'Swarmlab 没有模拟这几项，它们在这里不起作用：nginx 的指令 a、$& 以及另外 3 项。'
	);
	expect(chinese("Swarmlab doesn't have {what}, so whatever runs it gets exit code 127.")).toContain('没有 {what}，');
	expect(chinese("Swarmlab doesn't simulate the weather, so it has no effect here.")).toBeUndefined();
});
