import { expect, it } from 'vitest';
import { answerKey } from '../../../src/classroom/progress/progress.ts';
import { naturalOrder, readOrder } from '../../../src/core/lesson/questions/choice-order.ts';
import { Mistakes } from '../../../src/core/lesson/parse/mistakes.ts';
import { shownOrder } from '../../../src/core/lesson/questions/shown-order.ts';
import { YamlBlock } from '../../../src/core/lesson/yaml/yaml-block.ts';
import { guidedLessons } from '../guided.ts';
import { courseLesson } from '../course.ts';

const { files } = guidedLessons();
const questionsIn = (language: string) =>
	files
		.filter((file) => file.language === language)
		.map(courseLesson)
		.flatMap((lesson) =>
			lesson.steps.flatMap((step) =>
				step.blocks.flatMap((block) =>
					'choices' in block
						? [
								shownOrder(block, lesson, answerKey(step, block)).map((index) => ({
									index,
									right: block.choices[index]!.right
								}))
							]
						: []
				)
			)
		);

it("correct answers don't favour any position, and both languages use the same order", () => {
	const questions = questionsIn('en');
	expect(questionsIn('zh-CN')).toEqual(questions);
	for (const size of [2, 3]) {
		const all = questions.filter(({ length }) => length === size);
		const wins = Array.from({ length: size }, (_, place) => all.filter((shown) => shown[place]!.right).length);
		console.log(`${all.length} questions with ${size} choices, right by position: ${wins.join(', ')}`);
		for (const won of wins) expect(Math.abs(won / all.length - 1 / size)).toBeLessThan(0.17);
	}
});

it.each([
	[
		['Four', '[x] Six => why', { say: 'None, because it stops' }],
		[3, 1, 2]
	],
	[
		['About two minutes', 'Never', '90 s', 'Immediately'],
		[4, 3, 1, 2]
	],
	[['One at a time', 'Two blank buttons'], 'shuffled']
])('the natural order of %j is %j', (rows, order) => {
	expect(naturalOrder(rows)).toEqual(order);
});

function ordersWith(order: string): string[] {
	const choices = ['1', '2', '3'];
	const question = { choices, ...readOrder(new YamlBlock(`order: ${order}`, 1, ['order'], new Mistakes('')), choices) };
	return [
		...new Set(Array.from({ length: 60 }, (_, seed) => shownOrder(question, { id: 'a', seed }, 'b').join('')))
	].sort();
}

it('authors can choose the order', () => {
	expect(ordersWith('fixed')).toEqual(['012']);
	expect(ordersWith('scale')).toEqual(['012', '210']);
	expect(ordersWith('[3, 1, 2]')).toEqual(['102', '201']);
	expect(ordersWith('shuffled')).toHaveLength(6);
	for (const wrong of ['random', '[1, 1, 2]', '[1, 2]']) expect(() => ordersWith(wrong)).toThrow('from 1 to 3');
});
