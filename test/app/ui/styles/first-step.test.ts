import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

/** first-step.css is global and stays loaded, so it would also style any component that used the class `first`. */
it("no component uses the prerendered first step's CSS class", () => {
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
