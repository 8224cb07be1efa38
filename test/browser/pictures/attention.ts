// Prints the controls and the lines of text that ten puzzles show at rest, in both languages:
//   npx tsx test/browser/pictures/attention.ts [BUILT_SITE_OR_URL [LESSON/STEP…]]
// NAMES=1 lists the controls, and PICTURES=FOLDER saves screenshots. WINDOW=1024x768, LOCALE=zh-CN and THEME=dark change the page.
import { join, resolve } from 'node:path';
import { KEEP_NAMES, launchChromium, serveStatic } from '../../support/static-site.ts';
import { comeToRest, measureAttention } from '../support/attention.ts';
import { openRecording, recordingAtPuzzle } from '../support/recordings.ts';

const STEPS = [
	'first-swarm/back',
	'swarm-replicas/memory',
	'swarm-replicas/rescue',
	'swarm-mesh/firewall',
	'swarm-mesh/share',
	'swarm-managers/survive',
	'swarm-managers/split',
	'swarm-managers/rescue',
	'ship-finale/write',
	'ship-finale/release'
];

const [source = 'dist', ...chosen] = process.argv.slice(2);
const { NAMES, PICTURES, WINDOW = '1366x768', LOCALE, THEME } = process.env;
const [width = 0, height = 0] = WINDOW.split('x').map(Number);
const site = /^https?:/.test(source) ? undefined : await serveStatic(resolve(source));
const browser = await launchChromium();
try {
	console.log(`${'step'.padEnd(31)}controls (lesson + rest)   lines (lesson + rest)`);
	for (const at of chosen.length > 0 ? chosen : STEPS) {
		const recording = recordingAtPuzzle(at);
		for (const locale of LOCALE ? [LOCALE] : ['en-US', 'zh-CN']) {
			const page = await browser.newPage({
				viewport: { width, height },
				locale,
				colorScheme: THEME === 'dark' ? 'dark' : 'light',
				reducedMotion: 'reduce',
				serviceWorkers: 'block'
			});
			page.setDefaultTimeout(120_000);
			await page.addInitScript(KEEP_NAMES);
			await page.goto(`${site?.origin ?? source.replace(/\/$/, '')}/#/contents`);
			await openRecording(page, recording);
			// A learner who has to change a file has it open.
			const file = page.locator('#lesson button', { hasText: 'compose.yaml' }).first();
			if ((await file.count()) > 0) {
				await file.click();
				await page.waitForSelector('#editor .cm-line');
			}
			await comeToRest(page);
			const { lesson, rest } = await measureAttention(page);
			const sum = (a: number, b: number): string => `${a + b} (${a} + ${b})`.padEnd(27);
			const counts = sum(lesson.controls.length, rest.controls.length) + sum(lesson.lines, rest.lines);
			console.log(`${at.padEnd(24)}${locale.padEnd(7)}${counts.trimEnd()}`);
			if (NAMES) for (const { controls } of [lesson, rest]) console.log(`    ${controls.join(' | ')}`);
			if (PICTURES) await page.screenshot({ path: join(PICTURES, `${at.replace('/', '-')}-${locale}.png`) });
			await page.close();
		}
	}
} finally {
	await browser.close();
	site?.close();
}
