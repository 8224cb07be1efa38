import { expect, it } from 'vitest';
import { readProgressFile, writeProgressFile } from '../../../../src/classroom/progress/progress-file.ts';
import { answerKey, type Progress } from '../../../../src/classroom/progress/progress.ts';
import { predictionsOf } from '../../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../../src/core/lesson/parse/parse.ts';

const read = (version: number, lesson: string, answers: object): object | undefined => {
	const lessons = { [lesson]: { step: 'leave', done: ['init', 'join'], assisted: [], answers } };
	return readProgressFile(JSON.stringify({ swarmlab: 'progress', version, lessons }))?.[lesson]?.answers;
};

it('answers stored by the number of their block still belong to their step’s prediction', () => {
	const [fairly, guess] = [
		{ choice: 1, sure: 'fairly' },
		{ choice: -1, sure: 'guess' }
	];
	expect(read(1, 'quick-start-swarm', { 'join/0': fairly, 'manager-works/1': guess })).toEqual({
		'join/predict': fairly,
		'manager-works/predict': guess
	});
});

it('a version 1 file loses its answers to questions whose choices have changed', () => {
	const answer = { choice: 1, sure: 'fairly' };
	expect(read(1, 'access-mesh', { 'cost/predict': answer, 'mesh/predict': answer })).toEqual({
		'mesh/predict': answer
	});
	expect(read(1, 'deep-dive-lock', { 'lock/0': answer, 'restart/1': answer })).toEqual({});
	expect(read(2, 'access-mesh', { 'cost/predict': answer })).toEqual({ 'cost/predict': answer });
});

it('an answer stays with its question when another one is put before it', () => {
	const question = (ask: string, ...id: string[]): string =>
		['```predict', `ask: ${ask}`, 'choices: ["[x] yes", "no"]', ...id, '```', ''].join('\n');
	const keysOf = (...questions: string[]): Record<string, string> => {
		const text = `---\nformat: 1\ntitle: T\nsummary: S\nsource: none\n---\n\n## Join {#join}\n\n${questions.join('\n')}`;
		const [step] = parseLesson(text, 'mine', 'en', 'mine/en.md', { chapter: '' }).steps;
		return Object.fromEntries(predictionsOf(step!).map((one) => [one.ask, answerKey(step!, one)]));
	};
	const [old] = Object.values(keysOf(question('Old')));
	expect(keysOf(question('New', 'id: new'), question('Old', 'id: predict'))).toEqual({ New: 'join/new', Old: old });
	// Unnamed questions are identified by their position.
	expect(keysOf(question('Old'), question('New'))).toEqual({ Old: old, New: 'join/predict-2' });
	const answers: Progress['answers'] = { 'join/new': { choice: 0, sure: 'certain' } };
	const lessons = { mine: { step: 'join', done: [], assisted: [], answers } };
	expect(readProgressFile(writeProgressFile(lessons))).toEqual(lessons);
});
