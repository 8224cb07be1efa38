import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright';
import { figureFrame } from '../../../src/common/figure-frame.ts';

const WIDTH = 800;
const FRAME_MS = 120;
/** How long a result stays on screen, so that viewers can read it. */
const REST_MS = 2500;

interface Frame {
	png: Buffer;
	ms: number;
}

/** Records an animated WebP of a rolling update, with and without a health check. Needs img2webp from the `webp` package. */
export async function filmFigure(browser: Browser, origin: string, path: string): Promise<void> {
	const page = await browser.newPage({ viewport: { width: WIDTH, height: 900 }, locale: 'en-US' });
	page.setDefaultTimeout(120_000);
	await page.goto(`${origin}/${figureFrame('ready', 'en')}`);
	await page.locator('[data-figure=awake]').waitFor();
	// Play once before filming, so that the figure has its full height and the animation loops smoothly.
	await play(page, 'on');
	const { height } = (await page.locator('figure').boundingBox())!;
	await page.setViewportSize({ width: WIDTH, height: Math.ceil(height) + 8 });
	const frames = [...(await film(page, 'off')), ...(await film(page, 'on'))];
	// Move the last frame to the front, because some image viewers only show the first frame.
	frames.unshift(frames.pop()!);
	await page.close();

	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-film-'));
	try {
		const inputs = frames.flatMap(({ png, ms }, i) => {
			const file = join(folder, `${i}.png`);
			writeFileSync(file, png);
			return ['-d', String(Math.round(ms)), file];
		});
		execFileSync('img2webp', ['-kmax', '0', ...inputs, '-o', path]);
	} finally {
		rmSync(folder, { recursive: true });
	}
}

async function play(page: Page, healthCheck: string): Promise<void> {
	await page.getByRole('radio', { name: healthCheck, exact: true }).click();
	await page.locator('figure[data-state=ended]').waitFor();
}

async function film(page: Page, healthCheck: string): Promise<Frame[]> {
	const shots: { png: Buffer; at: number }[] = [];
	const camera = await page.context().newCDPSession(page);
	camera.on('Page.screencastFrame', ({ data, metadata, sessionId }) => {
		const at = metadata.timestamp! * 1000;
		if (at - (shots.at(-1)?.at ?? 0) >= FRAME_MS) shots.push({ png: Buffer.from(data, 'base64'), at });
		camera.send('Page.screencastFrameAck', { sessionId }).catch(() => {});
	});
	await camera.send('Page.startScreencast', { format: 'png' });
	await play(page, healthCheck);
	await camera.detach();
	return [
		...shots.map(({ png, at }, i) => ({ png, ms: (shots[i + 1]?.at ?? at + FRAME_MS) - at })),
		{ png: await page.screenshot(), ms: REST_MS }
	];
}
