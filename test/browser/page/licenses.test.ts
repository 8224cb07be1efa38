import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import { expect, it, onTestFinished } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { filesIn } from '../../../src/site/file-list.ts';
import { swarmlab } from '../../cli/swarmlab.ts';
import { DIST, useSite } from '../support/site.ts';
import { version } from '../../../package.json';

const site = useSite().withoutMotion();
const read = (name: string): string => readFileSync(join(DIST, name), 'utf8');

it("the font and every package in the site's source maps have a licence notice", () => {
	const sources = filesIn(DIST)
		.filter((name) => name.endsWith('.map'))
		.flatMap((name) => (JSON.parse(read(name)) as { sources: string[] }).sources);
	const names = new Set(sources.flatMap((source) => /.*node_modules\/((@[^/]+\/)?[^/]+)/.exec(source)?.[1] ?? []));
	console.log(`${names.size} packages`);
	// Check one package from the page and one from the worker.
	expect([...names]).toEqual(expect.arrayContaining(['svelte', 'unbash']));
	const notices = read('licenses.txt').split(/^={72}\n/m);
	for (const name of [...names, '@fontsource/ibm-plex-mono'])
		expect(
			notices.find((text) => text.startsWith(`${name} `)),
			name
		).toMatch(/permission|redistribution/i);
});

it('sites and SCORM packages have the notices', async () => {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-licenses-'));
	onTestFinished(() => rmSync(folder, { recursive: true }));
	await swarmlab('site', 'lessons/first-swarm', '--out', join(folder, 'site'));
	await swarmlab('site', '--scorm', 'lessons/first-swarm', '--out', join(folder, 'scorm.zip'));
	const zipped = unzipSync(readFileSync(join(folder, 'scorm.zip')))['licenses.txt']!;
	for (const bytes of [readFileSync(join(folder, 'site/licenses.txt')), Buffer.from(zipped)])
		expect(bytes.toString()).toBe(read('licenses.txt'));
});

it('the menu shows the version, and opens the notices', async () => {
	const page = await site.open('#/contents');
	await page.locator('[data-menu]').click();
	await page.getByRole('link', { name: en.top.licenses }).focus();
	expect(await page.locator('.page-menu').innerText()).toContain(`Swarmlab ${version}`);
	await site.picture(page, 'licenses');
	const [opened] = await Promise.all([page.context().waitForEvent('page'), page.keyboard.press('Enter')]);
	await opened.getByText('SIL Open Font License').waitFor();
});
