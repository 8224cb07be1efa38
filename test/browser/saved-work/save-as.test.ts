// Tests saving diagrams and a project's folder from the Share menu. passwords.test.ts saves scripts, Markdown and casts.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { strFromU8, unzipSync } from 'fflate';
import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import type { DiagramName } from '../../../src/core/lesson/lesson-types.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { picture } from '../../../src/languages/en/picture.ts';
import { share } from '../../../src/languages/en/share.ts';
import { downloadPicture } from '../support/picture-dialog.ts';
import { OUTPUT, prompted, startSandbox, textOf, useSite } from '../support/site.ts';
import { pauseClock } from '../support/waits.ts';
import { chooseDiagram } from '../support/workspace.ts';

const site = useSite().withoutMotion();

async function savedPicture(page: Page, format: 'png' | 'svg'): Promise<string> {
	await page.getByRole('button', { name: share.saveAs.diagram }).click();
	return textOf(await downloadPicture(page, format));
}

/** Saves a diagram as SVG, and checks that it renders as a standalone image. */
async function drawing(page: Page, name: DiagramName): Promise<string> {
	mkdirSync(OUTPUT, { recursive: true });
	const [diagram] = en.diagramNames[name];
	await chooseDiagram(page, name);
	await page.getByRole('button', { name: en.top.share }).click();
	await page.getByRole('button', { name: share.saveAs.saveAs }).click();
	const svg = await savedPicture(page, 'svg');
	writeFileSync(join(OUTPUT, `${diagram}.svg`), svg);
	expect(svg).not.toMatch(/ opacity="0"|var\(|light-dark|class=|style=|NaN|undefined|foreignObject|color\(/);
	// Load the SVG in an <img>, which blocks external resources and rejects invalid markup.
	const size = await page.evaluate(async (text) => {
		const image = new Image();
		image.src = `data:image/svg+xml,${encodeURIComponent(text)}`;
		await image.decode();
		return { width: image.width, height: image.height };
	}, svg);
	expect(size.width, diagram).toBeGreaterThan(300);
	// Even the smallest diagram, a row of machines with one task each, is taller than 80 px.
	expect(size.height, diagram).toBeGreaterThan(80);
	return svg;
}

describe('"Save as"', () => {
	it('saves each diagram as a drawing', async () => {
		const page = await site.open('#/sandbox', { colorScheme: 'dark' });
		await startSandbox(page, 3, 1);
		await page.evaluate(async () => {
			window.swarmlab.speed(100);
			await window.swarmlab.run('docker service create --quiet --name web2 -p 81:80 nginx');
			await window.swarmlab.run('docker service create --quiet --name web --replicas 3 -p 80:80 nginx');
		});
		await pauseClock(page);
		await page.getByRole('button', { name: en.top.share }).click();
		await page.getByRole('button', { name: share.saveAs.saveAs }).click();
		expect(await savedPicture(page, 'png')).toMatch(/^.PNG/);

		for (const diagram of ['replicas', 'raft', 'ingress', 'messages'] as const)
			expect(await drawing(page, diagram), diagram).toContain('mgr1</text>');
		for (const diagram of ['app', 'rollout'] as const)
			expect(await drawing(page, diagram), diagram).toMatch(/<text[^>]*>web/);
		const networks = await drawing(page, 'networks');
		for (const text of ['mgr1', 'ingress', '10.0.0.0/24', 'web.3']) expect(networks).toContain(`>${text}</text>`);
	});

	it("saves a project's folder at any time, and says that it isn't finished", async () => {
		const page = await site.open('#/lesson/ship-project/run');
		await prompted(page, 'mgr1');
		await page.evaluate(() => window.swarmlab.run("printf 'GREETING=Hello\\nPW=#Winter2026\\n' > .env"));
		await page.getByRole('button', { name: en.top.share }).click();
		await page.getByRole('button', { name: share.saveAs.saveAs }).click();
		expect(await page.getByRole('button', { name: share.saveAs.sh }).count()).toBe(0);
		await page.getByRole('button', { name: share.saveAs.folder }).press('Enter');
		await page.getByRole('checkbox', { name: /Hello/ }).check();
		const [download] = await Promise.all([
			page.waitForEvent('download'),
			page.getByRole('button', { name: picture.save('ZIP') }).press('Enter')
		]);
		const zip = await buffer(await download.createReadStream());
		expect(strFromU8(unzipSync(zip)['ship-project/files/mgr1/.env']!)).toBe('GREETING=Hello\nPW=__PASSWORD_1__\n');
		expect(strFromU8(unzipSync(zip)['ship-project/README.md']!)).toMatch(/isn't finished[^]*- Get it running\n/);
		// In a zip's central directory, a file's mode comes six bytes before its name.
		expect(zip.readUInt16LE(zip.lastIndexOf('ship-project/settings.sh') - 6).toString(8)).toBe('100600');
	});

	it("saves a lesson's box diagram with its caption", async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/before');
		await page.getByRole('button', { name: share.saveAs.picture }).click();
		const [download] = await Promise.all([
			page.waitForEvent('download'),
			page.getByRole('menuitem', { name: 'SVG' }).click()
		]);
		const svg = await textOf(download);
		mkdirSync(OUTPUT, { recursive: true });
		writeFileSync(join(OUTPUT, 'boxes.svg'), svg);
		const said = [...svg.matchAll(/>([^<]*)<\/text>/g)].map(([, text]) => text).join(' ');
		const shown = await page.locator('.lesson figure').locator('.box, figcaption').allTextContents();
		expect(shown.length).toBeGreaterThan(3);
		for (const text of shown) expect(said).toContain(text);
	});

	it("saves the diagrams of 2014's Swarm", async () => {
		const page = await site.open('#/lesson/classic-swarm/filters');
		await pauseClock(page);
		for (const diagram of ['classic', 'schedule', 'discovery'] as const)
			expect(await drawing(page, diagram), diagram).toMatch(/<text[^>]*>[^<]*(node-1|192\.168)/);
	});
});
