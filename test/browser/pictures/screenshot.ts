// Makes the manual's pictures: the READMEs' GIF and puzzle in each language, and an animation of a figure.
import { existsSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Browser } from 'playwright';
import { provideChineseFont } from '../../support/install/chinese-font.ts';
import { parseOptions, type OptionRow } from '../../../src/cli/arguments.ts';
import { UsageError } from '../../../src/cli/usage-error.ts';
import { filmFigure } from './moving-picture.ts';
import { launchBrowser } from '../../support/install/browser.ts';
import { savePuzzlePicture } from './puzzle-picture.ts';
import { serveStatic } from '../../support/static-site.ts';
import { saveStoryGif } from './story-gif.ts';

const OPTIONS: readonly OptionRow[] = [
	{ name: 'dist', value: 'DIR', text: 'folder with the built site (default dist)' },
	{ name: 'out', value: 'DIR', text: 'folder for the pictures (default docs)' },
	{ name: 'only', value: 'WHAT', text: 'story, puzzle or figure (default all)' }
];

interface Picture {
	kind: string;
	name: string;
	save: (browser: Browser, origin: string, path: string) => Promise<void>;
}

const PICTURES: readonly Picture[] = [
	{ kind: 'figure', name: 'figure.webp', save: filmFigure },
	...Object.entries({ 'en-US': '', 'zh-CN': '.zh-CN' }).flatMap(([locale, suffix]): Picture[] => [
		{
			kind: 'story',
			name: `lost-node${suffix}.gif`,
			save: (browser, origin, path) => saveStoryGif(browser, origin, locale, path)
		},
		{
			kind: 'puzzle',
			name: `puzzle${suffix}.webp`,
			save: (browser, origin, path) => savePuzzlePicture(browser, origin, locale, path)
		}
	])
];

async function screenshot(argv: readonly string[]): Promise<void> {
	const options = parseOptions(argv, OPTIONS);
	const dist = resolve(options.text('dist', 'dist'));
	const out = resolve(options.text('out', 'docs'));
	if (!existsSync(join(dist, 'index.html')))
		throw new UsageError(`there's no built site in ${dist}. Run "npm run build" first`);
	const only = options.text('only', 'all');
	const pictures = PICTURES.filter(({ kind }) => only === 'all' || only === kind);
	if (pictures.length === 0) throw new UsageError(`--only takes story, puzzle or figure, not ${only}`);
	mkdirSync(out, { recursive: true });
	provideChineseFont();
	// A full Chromium's screencast loses the height of its toolbar, and the headless shell has none.
	const [site, browser] = await Promise.all([serveStatic(dist), launchBrowser('any')]);
	try {
		for (const { name, save } of pictures) {
			const path = join(out, name);
			await save(browser, site.origin, path);
			process.stdout.write(`${path}\n`);
		}
	} finally {
		await browser.close();
		site.close();
	}
}

screenshot(process.argv.slice(2)).catch((error: unknown) => {
	const text = error instanceof UsageError ? error.message : error instanceof Error ? error.stack : String(error);
	process.stderr.write(`screenshot: ${text}\n`);
	process.exitCode = error instanceof UsageError ? 2 : 1;
});
