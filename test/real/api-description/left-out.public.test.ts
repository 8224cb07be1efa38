import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { descriptionFile, readDescription } from './description.ts';
import { leftOutPage, routesPage } from './left-out.ts';

const page = (name: string): string =>
	readFileSync(new URL(`../../../docs/reference/${name}`, import.meta.url), 'utf8');

test('docs/reference/left-out.md is up to date (regenerate it with npx --no-install swarmlab left-out)', () => {
	const { text, commands, flags } = leftOutPage();
	console.log(`${commands} commands and ${flags} flags are left out`);
	expect(page('left-out.md')).toBe(text);
	expect(commands).toBeGreaterThan(0);
	expect(flags).toBeGreaterThan(0);
});

test('docs/reference/api-routes.md is up to date (regenerate it with npx --no-install swarmlab left-out)', () => {
	const { text, served, total } = routesPage(readDescription(descriptionFile('1.50')));
	console.log(`${served} of ${total} routes of API 1.50 are served`);
	expect(page('api-routes.md')).toBe(text);
	expect(total).toBeGreaterThan(100);
	expect(served).toBeGreaterThan(70);
});
