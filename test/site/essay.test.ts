import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { withSiteUrl } from '../../src/site/essay/address.ts';
import { checkLinks } from '../../src/site/essay/check-links.ts';
import { proseHtml } from '../../src/site/essay/prose.ts';
import type { ReadLesson } from '../../src/site/lesson-files.ts';
import { readLessons } from '../../src/site/read-lessons.ts';

const { lessons } = readLessons(['lessons/first-swarm']);

function essayWith(text: string): ReadLesson {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-essay-'));
	onTestFinished(() => rmSync(folder, { recursive: true }));
	mkdirSync(join(folder, 'mine'));
	const front = 'format: 1\nkind: essay\ntitle: Mine\nsummary: Short.\nminutes: 1\ncluster: { managers: 1 }';
	writeFileSync(join(folder, 'mine/en.md'), `---\n${front}\n---\n\n${text}\n\n## One {#one}\n\nText.\n`);
	return readLessons([folder]).essays[0]!;
}

const prose = (text: string): string =>
	proseHtml(essayWith(text).lesson.intro, { mark: (kind) => `(${kind})`, offer: (id) => `Try ${id}` });

test('a legend symbol stays on the same line as the word after it', () => {
	expect(prose('It is [starting up](#legend-starting).')).toContain('(starting)starting</span> up.');
	expect(prose('[管理节点](#legend-manager)')).toContain('(manager)管</span>理节点');
});

test('only standalone lesson links become cards', () => {
	expect(prose('[A](#/lesson/a) · [B](#/lesson/b/c)')).toContain(
		'<a href="./a.html"><small>Try a</small> A</a><a href="./b.html#/lesson/b/c"><small>Try b</small> B</a>'
	);
	expect(prose('[A](#/lesson/a) or [B](#/sandbox), [C](#one)')).toContain(
		'<p><a href="./a.html">A</a> or <a href="./#/sandbox">B</a>, <a href="#one">C</a></p>'
	);
});

test.each(['#legend-manger', '#two', '#figure-x', '#/lesson/frist-swarm', '#/lesson/first-swarm/x'])(
	'%s leads nowhere',
	(link) => {
		const essay = essayWith(`[a](#one) [b](#/lesson/first-swarm) [c](#/sandbox) [d](#legend-task)\n[e](${link})`);
		expect(() => checkLinks(essay, lessons)).toThrow(`en.md:11: the link \`${link}\` leads nowhere`);
	}
);

test('a page that was built for one site can move to another', () => {
	const head = (site: string): string =>
		`<link rel="canonical" href="${site}/a.html" /><link rel="alternate" hreflang="zh-CN" href="${site}/b.html" /><link rel="icon" href="./c.svg" />`;
	expect(withSiteUrl(head('https://a.example/x'), 'https://b.example/y/')).toBe(head('https://b.example/y'));
	expect(withSiteUrl(head('https://a.example/x'))).toBe(head('.'));
});
