import { expect, it } from 'vitest';
import { deckScale, projectorScale } from '../../../src/app/settings/deck.ts';
import { numberLinks } from '../../../src/app/course/lesson/print/print-links.ts';
import { isProgress } from '../../../src/classroom/progress/progress.ts';

it('only the `deck` URL parameter turns on the projector scale', () => {
	expect([deckScale('', 3840), deckScale('?deck', 1440), deckScale('?deck', 2560), deckScale('?deck', 3840)]).toEqual([
		1, 1.25, 1.5, 1.75
	]);
	expect([deckScale('?deck=150', 1440), deckScale('?deck=900', 1440), deckScale('?deck=x', 1440)]).toEqual([
		1.5, 1.75, 1.25
	]);
});

it('printed links are numbered, and links with the same target share a number', () => {
	const targets: string[] = [];
	const html = numberLinks(
		'<a href="https://a" target="_blank">A</a> <a href="https://b">B</a> <a href="https://a">C</a>',
		targets
	);
	expect(html).toBe('A<sup>1</sup> B<sup>2</sup> C<sup>1</sup>');
	expect(targets).toEqual(['https://a', 'https://b']);
});

it('only well-formed progress passes validation', () => {
	const good = { step: 'join', done: ['init'], assisted: [], answers: { 'five/0': { choice: 2, sure: 'fairly' } } };
	expect(isProgress(good)).toBe(true);
	for (const bad of [
		null,
		'join',
		{ ...good, step: 3 },
		{ ...good, done: 'init' },
		{ ...good, assisted: [1] },
		{ ...good, answers: { 'five/0': { choice: '2', sure: 'fairly' } } },
		{ ...good, answers: { 'five/0': { choice: 2, sure: 'very' } } }
	]) {
		expect(isProgress(bad), JSON.stringify(bad)).toBe(false);
	}
});

it("the projector's window grows with its resolution", () => {
	expect([projectorScale(1024, 768), projectorScale(1280, 640), projectorScale(1920, 1080)]).toEqual([
		1.25, 1.25, 1.875
	]);
});
