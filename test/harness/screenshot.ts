// Takes the README's screenshot: a lesson with default settings, showing the Ingress diagram after a request. The lesson,
// seed and keystrokes are fixed, so the image only changes if the page does. Also records an animation of a figure in the
// essay page.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { provideChineseFont } from './install/chinese-font.ts';
import { parseOptions, type OptionRow } from '../../src/cli/arguments.ts';
import { UsageError } from '../../src/cli/usage-error.ts';
// This import only adds the type of window.swarmlab.
import type {} from '../../src/app/api/window-swarmlab.ts';
import { filmFigure } from './moving-picture.ts';
import { KEEP_NAMES, launchChromium, serveStatic } from './static-site.ts';

const OPTIONS: readonly OptionRow[] = [
	{ name: 'dist', value: 'DIR', text: 'folder with the built site (default dist)' },
	{ name: 'out', value: 'DIR', text: 'folder for the pictures (default docs)' },
	{ name: 'only', value: 'WHAT', text: 'lesson or figure (default both)' }
];
const SIZE = { width: 1440, height: 860 } as const;

async function screenshot(argv: readonly string[]): Promise<void> {
	const options = parseOptions(argv, OPTIONS);
	const dist = resolve(options.text('dist', 'dist'));
	const out = resolve(options.text('out', 'docs'));
	if (!existsSync(join(dist, 'index.html')))
		throw new UsageError(`there's no built site in ${dist}. Run "npm run build" first`);
	const only = options.text('only', 'both');
	if (!['both', 'lesson', 'figure'].includes(only)) throw new UsageError(`--only takes lesson or figure, not ${only}`);
	mkdirSync(out, { recursive: true });
	// Even the English page needs a Chinese font, for the label of its language button.
	provideChineseFont();
	const [site, browser] = await Promise.all([serveStatic(dist), launchChromium()]);
	try {
		if (only !== 'lesson') {
			const path = join(out, 'figure.webp');
			await filmFigure(browser, site.origin, path);
			process.stdout.write(`${path}\n`);
		}
		if (only === 'figure') return;
		const page = await browser.newPage({ viewport: SIZE, locale: 'en-US', deviceScaleFactor: 1.5 });
		await page.addInitScript(KEEP_NAMES);
		await page.goto(`${site.origin}/#/lesson/deep-dive-services/look`);
		await page.waitForFunction(() => 'swarmlab' in window);
		await page.evaluate(() => window.swarmlab.ready);
		await page.waitForSelector('#diagram .focus > *');
		for (const line of ['docker service ls', 'docker service ps web-fe', 'curl -sI wrk1:8080 | head -1']) {
			await page.evaluate((text) => window.swarmlab.type(`${text}\r`, { node: 'mgr1' }), line);
			await page.waitForFunction((text) => window.swarmlab.screen('mgr1').split(text)[1]?.endsWith('$'), line);
		}
		await page.waitForSelector('[data-name=ingress][aria-selected=true]');
		await page.waitForFunction(() => document.querySelectorAll('.small-picture svg[role]').length === 2);
		// Wait until the request's animation has ended.
		await page.waitForTimeout(5000);
		const path = join(out, 'screenshot.webp');
		execFileSync('cwebp', ['-quiet', '-lossless', '-o', path, '--', '-'], { input: await page.screenshot() });
		process.stdout.write(`${path}\n`);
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
