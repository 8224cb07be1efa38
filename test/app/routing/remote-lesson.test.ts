import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { remoteLessonHash, isRemoteLesson, parseRemoteLessonHash } from '../../../src/app/routing/remote-lesson.ts';

it('reads the address of a lesson on another site, and a step in it', () => {
	const lesson = 'https://example.org/my%20lesson/en.md';
	for (const hash of [
		`#/from/${lesson}`,
		'#/from/https://example.org/my lesson/zh-CN.md',
		`#/from/${encodeURIComponent(lesson)}`
	])
		expect(parseRemoteLessonHash(hash), hash).toEqual({ lesson, step: '' });
	expect(parseRemoteLessonHash(`#/from/${lesson}#join`)).toEqual({ lesson, step: 'join' });
	expect(remoteLessonHash(lesson, 'join')).toBe(`#/from/${lesson}#join`);
	expect(parseRemoteLessonHash('#/from/https://example.org/post.md?raw=1')?.lesson).toBe(
		'https://example.org/post.md?raw=1'
	);
	expect(parseRemoteLessonHash('#/from/https://github.com/me/lessons/blob/main/a/en.md')?.lesson).toBe(
		'https://raw.githubusercontent.com/me/lessons/main/a/en.md'
	);
});

it("rejects addresses that aren't remote lessons", () => {
	for (const hash of [
		'',
		'#/from/',
		'#/from/first-swarm',
		'#/from/javascript:alert(1)',
		'#/from/data:text/plain,x',
		'#/lesson/a'
	])
		expect(parseRemoteLessonHash(hash), hash).toBeUndefined();
	expect(isRemoteLesson('https-lesson')).toBe(false);
});

it('only lets a page with a single script contact other sites', () => {
	const page = readFileSync('public/fetch.html', 'utf8');
	const script = /<script>([^]*?)<\/script>/.exec(page)![1]!;
	const hash = createHash('sha256').update(script).digest('base64');
	expect(page).toContain(`default-src 'none'; script-src 'sha256-${hash}'; connect-src https:`);
	expect(readFileSync('src/index.html', 'utf8')).toContain("connect-src 'self';");
});
