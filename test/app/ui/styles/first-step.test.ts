import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

/** A lesson's page brings the styles of its first step, and they stay: `.first` once laid a sheet over a terminal's wide table. */
it('no component has the class of the first step', () => {
	expect(readFileSync('src/app/ui/styles/first-step.css', 'utf8')).toMatch(/^\.first \{/m);
	const files = readdirSync('src/app', { recursive: true, encoding: 'utf8' }).filter((file) =>
		file.endsWith('.svelte')
	);
	expect(files.length).toBeGreaterThan(100);
	const used = files.filter((file) =>
		/\bclass(?:="(?:[^"]*\s)?first(?:\s[^"]*)?"|:first\b(?!-))/.test(readFileSync(`src/app/${file}`, 'utf8'))
	);
	expect(used).toEqual([]);
});
