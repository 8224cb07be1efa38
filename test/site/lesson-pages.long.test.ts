import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { brotliDecompressSync, gunzipSync, gzipSync } from 'node:zlib';
import { expect, it, onTestFinished } from 'vitest';
import type { Lesson } from '../../src/core/lesson/lesson-types.ts';
import { compressedCopies } from '../../src/build/compressed-copies.ts';
import { byLanguage, LANGUAGES, preferredLanguage } from '../../src/core/locale/languages.ts';
import { directionOf } from '../../src/core/locale/language-tags.ts';
import { lessonPage } from '../../src/site/lesson-page.ts';
import { findLessons } from '../../src/site/find-lessons.ts';
import { courseLesson } from '../course/course.ts';

const index = readFileSync('src/index.html', 'utf8');
const css = readFileSync('src/app/ui/styles/first-step.css', 'utf8');
const { files, course } = findLessons(['lessons']);
const lessonsOf = (id: string): Lesson[] => files.filter((file) => file.id === id).map(courseLesson);

it('gives each lesson a small page with its first step in both languages, but without answers', () => {
	for (const id of new Set(files.map((file) => file.id))) {
		const lessons = lessonsOf(id);
		const page = lessonPage(index, css, lessons, course);
		expect(gzipSync(page).length, id).toBeLessThan(12_000);
		for (const { title, steps, language } of lessons) {
			const own = `lang="${language}" dir="${directionOf(language)}"`;
			expect(page, id).toContain(`<strong ${own}>${title}</strong>`);
			expect(page, id).toContain(`<h1 ${own}>${steps[0]!.title}</h1>`);
			for (const block of steps[0]!.blocks) {
				if (block.type === 'hint') expect(page, id).not.toContain(block.html);
				if (block.type !== 'predict') continue;
				expect(page, id).toContain(`<h2 ${own}>${block.ask}</h2>`);
				for (const { html } of block.choices) expect(page, id).not.toContain(`>${html}<`);
			}
		}
	}
});

it("escapes a lesson's text, and leaves the rest of the page unchanged", () => {
	const lesson = lessonsOf('first-swarm')[0]!;
	const odd = '<b>"$&" & co</b>';
	const steps = [
		{
			...lesson.steps[0]!,
			title: odd,
			blocks: [{ type: 'command' as const, command: { node: 'mgr1', text: odd }, line: 1 }]
		}
	];
	const page = lessonPage(index, css, [{ ...lesson, title: odd, summary: odd, intro: '', steps }], course);
	const escaped = '&lt;b&gt;&quot;$&amp;&quot; &amp; co&lt;/b&gt;';
	expect(page).not.toContain(odd);
	expect(page).toContain(`<title>${escaped} · Swarmlab</title>`);
	expect(page).toContain(`<meta property="og:description" content="${escaped}" />`);
	expect(page).toContain(`<h1 lang="en" dir="ltr">${escaped}</h1>`);
	expect(page).toContain(`<code>${escaped}</code>`);
	const policy = /<meta\s+http-equiv="Content-Security-Policy"[^>]*>/.exec(index)![0];
	expect(page).toContain(policy);
	expect(page).toContain(/<script>[^]*?<\/script>/.exec(index)![0]);
});

/** Runs the inline script of index.html, and returns the attributes that it sets on <html> before the first paint. */
function decided(
	hash: string,
	languages: readonly string[],
	stored: Record<string, unknown> = {},
	offered = LANGUAGES as readonly string[]
): object {
	const script = /<script>[^]*?(\(function[^]*?\}\)\(\);)/.exec(index)![1]!;
	const attributes: Record<string, string> = { 'data-lesson': 'first-swarm', 'data-step': 'init' };
	const root = {
		getAttribute: (name: string) => attributes[name] ?? null,
		setAttribute: (name: string, value: string) => (attributes[name] = value),
		set lang(value: string) {
			attributes['lang'] = value;
		}
	};
	const getItem = (key: string): string | null => {
		const value = stored[key.replace('swarmlab.', '')];
		return value === undefined ? null : JSON.stringify(value);
	};
	runInNewContext(script, {
		startTexts: byLanguage(() => ({})),
		document: {
			documentElement: root,
			getElementById: () => ({ textContent: JSON.stringify({ languages: offered }) })
		},
		localStorage: { getItem },
		navigator: { languages },
		location: { hash }
	});
	const { lang, 'data-theme': theme, 'data-opens': opens, 'data-language': reads } = attributes;
	return { lang, theme, opens, reads };
}

it('chooses the same language before the first paint as the app does later', () => {
	for (const languages of [['en-GB'], ['zh'], ['zh-TW', 'en'], ['de', 'zh-CN', 'en'], ['EN', 'zh'], ['enm', 'zh-Hans']])
		expect(decided('', languages), languages.join()).toMatchObject({ lang: preferredLanguage(languages) });
	expect(decided('', ['en'], { language: 'zh-CN', theme: 'dark' })).toMatchObject({ lang: 'zh-CN', theme: 'dark' });
});

it("shows a lesson in the browser's language before the first paint, among the page's English words", () => {
	const offered = ['en', 'zh-CN', 'pt-BR'];
	expect(decided('', ['pt-PT', 'zh'], {}, offered)).toMatchObject({ lang: 'en', reads: 'pt-BR' });
	expect(decided('', ['zh'], { language: 'pt-BR' }, offered)).toMatchObject({ lang: 'en', reads: 'pt-BR' });
	expect(decided('', ['zh'], { language: 'fi' }, offered)).toMatchObject({ lang: 'zh-CN', reads: 'zh-CN' });
});

it('only shows the prerendered first step if the app will open that step', () => {
	for (const hash of ['', '#/lesson/first-swarm', '#/lesson/first-swarm/init'])
		expect(decided(hash, ['en']), hash).toMatchObject({ opens: 'first' });
	for (const hash of ['#/', '#/contents', '#/lesson/first-swarm/join', '#/lesson/deep-dive-scale'])
		expect(decided(hash, ['en']), hash).toMatchObject({ opens: 'other' });
	const visited = { 'progress.first-swarm': { step: 'join' } };
	expect(decided('', ['en'], visited)).toMatchObject({ opens: 'other' });
	expect(decided('#/lesson/first-swarm/init', ['en'], visited)).toMatchObject({ opens: 'first' });
});

it('puts compressed copies next to text files', () => {
	const dir = mkdtempSync(join(tmpdir(), 'swarmlab-copies-'));
	onTestFinished(() => rmSync(dir, { recursive: true }));
	writeFileSync(join(dir, 'index.html'), index);
	writeFileSync(join(dir, 'icon.png'), 'a picture');
	const { writeBundle } = compressedCopies() as unknown as {
		writeBundle: { handler: (options: { dir: string }) => void };
	};
	writeBundle.handler({ dir });
	expect(readdirSync(dir).sort()).toEqual(['icon.png', 'index.html', 'index.html.br', 'index.html.gz']);
	expect(brotliDecompressSync(readFileSync(join(dir, 'index.html.br'))).toString()).toBe(index);
	expect(gunzipSync(readFileSync(join(dir, 'index.html.gz'))).toString()).toBe(index);
});
