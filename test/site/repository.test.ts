import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readLessons } from '../../src/site/read-lessons.ts';
import { describeEditing, parseRepository, withRepository } from '../../src/site/repository.ts';

const url = 'https://github.com/ada/my.lessons';

it.each([
	[url, 'main'],
	[`${url}.git`, 'main'],
	[`${url}/`, 'main'],
	[`${url}/tree/class/2#a`, 'class/2%23a'],
	[`${url}/tree/%E8%AF%BE`, '%E8%AF%BE']
])('reads %s', (address, branch) => {
	expect(parseRepository(address, '--repository')).toEqual({ url, branch });
});

it.each([
	'ada/lessons',
	'javascript:x//a/b/c',
	'https://ada:t0ken@github.com/a/b',
	'https://gitlab.com/a/b',
	`${url}/issues`
])('refuses %s', (address) => {
	expect(() => parseRepository(address, '--repository')).toThrow(/^--repository needs (?!.*t0ken)/);
});

it('only lets learners edit files that the repository has, each in its own language', () => {
	const root = mkdtempSync(join(tmpdir(), 'swarmlab-repository-'));
	onTestFinished(() => rmSync(root, { recursive: true }));
	const lesson = '---\nformat: 1\ntitle: T\nsummary: s\n---\n\n## Begin {#begin}\n\nHello.\n';
	const folders = ['clone/my #1/own', 'clone/node_modules/swarmlab/installed', 'clone/module/theirs', 'outside'];
	const files = [
		...folders.map((folder) => `${folder}/en.md`),
		'clone/my #1/own/zh-CN.md',
		'clone/.git',
		'clone/module/.git'
	];
	for (const name of files) {
		mkdirSync(dirname(join(root, name)), { recursive: true });
		writeFileSync(join(root, name), lesson);
	}
	const { lessons } = readLessons(folders.map((folder) => join(root, folder)));
	const linked = withRepository(lessons, { url, branch: 'trunk' }, join(root, 'clone/my #1'));
	expect(linked.map((one) => one.lesson.repository)).toEqual([
		{ url, editUrl: `${url}/edit/trunk/my%20%231/own/en.md` },
		{ url, editUrl: `${url}/edit/trunk/my%20%231/own/zh-CN.md` },
		{ url },
		{ url },
		{ url }
	]);
	expect(withRepository(lessons, undefined)).toEqual(lessons);
	const paths = lessons.map(({ file }) => file.path);
	const describe = (some: string[]) => describeEditing(some, { url, branch: 'trunk' }, join(root, 'clone'));
	expect(describe(paths.toReversed())).toContain(`${url}/edit/trunk/my%20%231/own/zh-CN.md`);
	expect(describe(paths.slice(2))).toMatch(/^No step offers/);
});
