import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

/** We don't own the name `swarmlab` on npm, so a command that downloads that package could run a stranger's code. */
const DOWNLOADS =
	/\b(?:npx|pnpx|bunx|(?:npm|pnpm|yarn|bun)\s+(?:exec|x|dlx|i|install|add))\s+(?:(?!--no-install\s)-\S+\s+)*swarmlab(?![\w/-]|\.\w)/g;

it.each([
	['npx NAME exec', 1],
	['Run npx\n-y NAME@latest.', 1],
	['npm exec -- NAME', 1],
	['npm install -g NAME', 1],
	['npx --no-install NAME exec', 0],
	['npm install -g NAME-0.3.0.tgz', 0]
])('finds the downloads in %j', (text, count) => {
	expect([...text.replace('NAME', 'swarmlab').matchAll(DOWNLOADS)]).toHaveLength(count);
});

it(
	"nothing that we print or document downloads the package by its name: write 'npx --no-install'",
	{ tags: 'git' },
	() => {
		const files = execFileSync('git', ['ls-files', '-z'], { encoding: 'utf8' }).split('\0').filter(existsSync);
		const found = files.flatMap((file) =>
			[...readFileSync(file, 'utf8').matchAll(DOWNLOADS)].map(([command]) => `${file}: ${command}`)
		);
		console.log(`Searched ${files.length} files.`);
		expect(files).toContain('README.md');
		expect(found).toEqual([]);
	}
);
