// Tests a story's way from the explanation line into a post: the GIF, its Markdown and its link.
import { buffer } from 'node:stream/consumers';
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { moments } from '../../../src/languages/en/cluster/moments.ts';
import { picture } from '../../../src/languages/en/picture.ts';
import { downloadPicture } from '../support/picture-dialog.ts';
import { axe, isFocused, prompted, startSandbox, textOf, typeLine, useSite, enterTerminal } from '../support/site.ts';
import { pauseClock } from '../support/waits.ts';

const site = useSite().withoutMotion();
const PUBLISHED = 'https://swarmlab.example';

/** Decodes a GIF with the browser's own decoder, and returns each frame's size, length and checksum. */
function decode(page: Page, gif: Buffer): Promise<{ width: number; ms: number; sum: number }[]> {
	return page.evaluate(async (base64) => {
		const data = Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0));
		const decoder = new ImageDecoder({ data, type: 'image/gif' });
		await decoder.tracks.ready;
		const frames = [];
		for (let frameIndex = 0; frameIndex < decoder.tracks.selectedTrack!.frameCount; frameIndex++) {
			const { image } = await decoder.decode({ frameIndex });
			const pixels = new Uint8Array(image.allocationSize());
			await image.copyTo(pixels);
			frames.push({ width: image.codedWidth, ms: image.duration! / 1000, sum: pixels.reduce((a, b) => a + b, 0) });
			image.close();
		}
		return frames;
	}, gif.toString('base64'));
}

it("saves a request's story as a GIF without its password, and links it to the same diagram", async () => {
	const page = await site.open('#/sandbox', { reducedMotion: 'reduce' });
	await startSandbox(page, 1, 2);
	await page.evaluate(async () => {
		window.swarmlab.speed(10);
		await window.swarmlab.run('docker service create --name web -p 80:80 --constraint node.hostname==wrk2 nginx');
		window.swarmlab.speed(1);
	});
	await enterTerminal(page, 'mgr1');
	await typeLine(page, 'curl -sI http://ann:hunter2@wrk1');
	await prompted(page, 'mgr1');
	await pauseClock(page);
	await page.getByRole('button', { name: moments.openLong }).click();
	const button = page.getByRole('button', { name: moments.save });
	const dialog = page.getByRole('dialog', { name: picture.title });
	const markdown = dialog.getByRole('textbox');

	await button.press('Enter');
	await dialog.getByText(picture.noLink.local).waitFor();
	await page.keyboard.press('Escape');
	await expect.poll(() => isFocused(button)).toBe(true);
	await expect.poll(() => page.locator('body > .sheet').count()).toBe(0);

	// A live class's address takes the place of the page's own in all links.
	await page.evaluate((address) => (document.documentElement.dataset['room'] = address), PUBLISHED);
	await button.press('Enter');
	await dialog.getByText(picture.linkHasInput).waitFor();
	// With reduced motion, the preview stands still.
	expect(await dialog.getByRole('img').getAttribute('src')).toMatch(/^data:image\/svg/);
	expect(await axe(page)).toEqual([]);
	// The link would give the password away, so the author has to ask for it.
	expect(await markdown.inputValue()).toMatch(/^!\[[^\]]*\]\(swarmlab-ingress\.gif\)$/);
	await dialog.getByRole('checkbox', { name: picture.link.session }).check();
	const [, alt, link] = /^\[!\[(.*)\]\(swarmlab-ingress\.gif\)\]\((.*)\)$/.exec(await markdown.inputValue())!;
	expect(alt).toMatch(/^mgr1 sent a request to wrk1\./);
	const frames = await decode(page, await buffer(await (await downloadPicture(page, 'gif')).createReadStream()));
	expect(new Set(frames.map(({ width }) => width))).toEqual(new Set([800]));
	// The swarm at first, and the request's four moments. Between them, it makes two hops, and its reply makes both again.
	const [resting, moving] = [frames.filter(({ ms }) => ms > 1000), frames.filter(({ ms }) => ms < 100)];
	expect(new Set(resting.map(({ sum }) => sum)).size).toBe(5);
	expect(new Set(moving.map(({ sum }) => sum)).size).toBeGreaterThan(25);
	expect(frames.reduce((sum, { ms }) => sum + ms, 0) / 1000).toBeCloseTo(15, 0);

	await button.press('Enter');
	const svg = await textOf(await downloadPicture(page, 'svg'));
	for (const text of ['curl -sI http://••••••@wrk1', 'Swarmlab', 'swarmlab.example'])
		expect(svg).toContain(`>${text}</text>`);
	expect(svg).not.toMatch(/hunter2| class=| data-/);

	await button.press('Enter');
	await dialog.getByRole('radio', { name: picture.formats.svg }).click();
	const choice = dialog.getByRole('checkbox', { name: `${picture.hidden.show} ann:hunter2` });
	await choice.press('Space');
	await expect.poll(() => dialog.getByRole('img').getAttribute('src')).toContain('hunter2');
	expect(await isFocused(choice)).toBe(true);
	expect(await textOf(await downloadPicture(page, 'svg'))).toContain('>curl -sI http://ann:hunter2@wrk1</text>');

	const reader = await site.open(link!.replace(`${PUBLISHED}/`, ''));
	await reader.locator('[data-name=ingress][aria-selected=true]').waitFor();
});

// A GIF finds tasks, timers and heartbeats by the diagrams' attributes, so a change to a diagram can bring it to a standstill.
it.each([
	{ story: 'a lost node', machine: 'wrk1' },
	{ story: 'an election', machine: 'mgr1' }
])('moves in at least four scenes of $story', async ({ machine }) => {
	const page = await site.open('#/sandbox', { reducedMotion: 'reduce' });
	await startSandbox(page, 3, 2);
	await page.evaluate(async (machine) => {
		window.swarmlab.speed(100);
		await window.swarmlab.run('docker service create --name web --replicas 4 --constraint node.role==worker nginx');
		await window.swarmlab.fault(`power off ${machine}`);
		const { end } = await window.swarmlab.recording();
		// Pause from within the page, because a round trip to the test takes many virtual seconds at this speed.
		while (window.swarmlab.now <= end + 40_000) await new Promise((resolve) => setTimeout(resolve));
		window.swarmlab.pause();
	}, machine);
	await pauseClock(page);
	await page.getByRole('button', { name: moments.openLong }).click();
	await page.getByRole('button', { name: moments.save }).click();
	const gif = await buffer(await (await downloadPicture(page, 'gif')).createReadStream());
	const frames = await decode(page, gif);
	const arrivals = frames.filter(({ ms }, i) => ms >= 100 && (frames[i - 1]?.ms ?? Infinity) < 100);
	console.log(`${frames.length} frames, ${arrivals.length} scenes that move, ${gif.length} bytes`);
	expect(arrivals.length).toBeGreaterThanOrEqual(4);
	expect(gif.length).toBeLessThan(2e6);
});
