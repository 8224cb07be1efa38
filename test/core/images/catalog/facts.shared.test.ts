// Tests that facts.json matches our reference data on public images, minus the fields that the simulation doesn't use.
import { pathToFileURL } from 'node:url';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sharedPath } from '../../../real/reference/shared-path.ts';

const REFERENCE = pathToFileURL(`${sharedPath('reference/images')}/`);
const TABLE = new URL('../../../../src/core/images/catalog/facts.json', import.meta.url);

interface Reference {
	name: string;
	tags: Record<string, string>;
	needs?: { host?: string; else: { exit: number } }[];
}

/** Fields to drop: sources, notes, size details, and connections that an image doesn't need in order to start. */
const UNUSED = [
	'popularity',
	'source',
	'note',
	'sizeNote',
	'platforms',
	'unpackedFrom',
	'unpackedTag',
	'compressedTag',
	'uses'
];

/** Since version 5, Ghost needs MySQL in production and can't fall back on SQLite. */
const GHOST = [
	{
		for: 'mysql',
		env: 'database__connection__host',
		default: 'localhost',
		tags: '^(latest|alpine|[5-9])',
		unless: 'NODE_ENV=development',
		tries: 10
	}
];

test('the table of public images is up to date with the reference', () => {
	const reference = JSON.parse(readFileSync(new URL('images.json', REFERENCE), 'utf8')) as Reference[];
	const images = reference.map((image) => {
		const row: Record<string, unknown> = Object.fromEntries(
			Object.entries(image).filter(([key]) => !UNUSED.includes(key))
		);
		row.tags = Object.entries(image.tags)
			.map(([tag, content]) => (tag === content ? tag : `${tag}=${content}`))
			.join(' ');
		if (image.name === 'ghost') row.waitsFor = GHOST;
		// Drop host requirements, such as Elasticsearch's kernel settings, because simulated machines always meet them.
		const needs = (image.needs ?? []).filter((need) => need.host === undefined);
		delete row.needs;
		if (needs.length > 0) row.needs = needs.map(({ else: { exit }, ...need }) => ({ ...need, exit }));
		return JSON.stringify(row);
	});
	const official = readFileSync(new URL('official-names.txt', REFERENCE), 'utf8')
		.split('\n')
		.filter((line) => line !== '' && !line.startsWith('#'))
		.join(' ');
	const text = `{\n"official": ${JSON.stringify(official)},\n"images": [\n${images.join(',\n')}\n]\n}\n`;
	if (process.env.REWRITE) writeFileSync(TABLE, text);
	console.log(`${images.length} public images, ${official.split(' ').length} official names`);
	expect(readFileSync(TABLE, 'utf8')).toBe(text);
});
