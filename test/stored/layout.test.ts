import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { filesIn } from '../../src/site/file-list.ts';
import { RELEASES, SECTIONS } from './releases.ts';

const FOLDERS = [
	'attempts',
	'class',
	'drill',
	'hand-in',
	'lessons',
	'posts',
	'progress',
	'recordings',
	'scripts',
	'storage'
];
const LAYOUT = ['expected.yaml', 'course.zip', 'links.json', ...FOLDERS];

it.each(RELEASES)('$version has the usual layout, and names all of its examples in expected.yaml', (release) => {
	expect(LAYOUT).toEqual(expect.arrayContaining(readdirSync(release.path(''))));
	expect(SECTIONS).toEqual(expect.arrayContaining(Object.keys(release.expected)));
	const named = ['expected.yaml', 'links.json', ...release.read('expected.yaml').match(/(?<=\.\/)[\w./-]*\w/g)!];
	const isNamed = (file: string): boolean => named.some((path) => `${file}/`.startsWith(`${path}/`));
	expect(filesIn(release.path('')).filter((file) => !isNamed(file))).toEqual([]);
});
