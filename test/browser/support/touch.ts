import type { Locator, Page } from 'playwright';

export interface Point {
	x: number;
	y: number;
}

/** Browser options that emulate a phone and a tablet. */
export const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
export const TABLET = { viewport: { width: 1024, height: 768 }, hasTouch: true, isMobile: true };

/** Backdates a drag's events, so that the finger seems to rest before lifting. Otherwise, a fling would swallow the next tap. */
const REST_MS = 150;

/** Performs one continuous touch drag through the points. */
export async function dragFinger(page: Page, first: Point, ...others: Point[]): Promise<void> {
	const devtools = await page.context().newCDPSession(page);
	const send = (type: 'touchStart' | 'touchMove' | 'touchEnd', touchPoints: Point[], ageMs = 0) =>
		devtools.send('Input.dispatchTouchEvent', { type, touchPoints, timestamp: (Date.now() - ageMs) / 1000 });
	await send('touchStart', [first], REST_MS);
	for (const point of others) await send('touchMove', [point], REST_MS);
	await send('touchMove', [others.at(-1) ?? first]);
	await send('touchEnd', []);
	await devtools.detach();
}

/** Taps as a finger does, which stays down for long enough that the page can redraw under it. */
export async function slowTap(page: Page, point: Point): Promise<void> {
	const devtools = await page.context().newCDPSession(page);
	await devtools.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [point] });
	await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
	await devtools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
	await devtools.detach();
}

export async function centre(mark: Locator): Promise<Point> {
	const box = (await mark.boundingBox())!;
	return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** Brings a pane of the narrow layout to the front. The diagram is enlarged. */
export async function showPane(page: Page, pane: 'lesson' | 'terminal' | 'diagram'): Promise<void> {
	const front = (): Promise<string | null> => page.locator('[data-front]').getAttribute('data-front');
	if ((pane === 'diagram') !== ((await front()) === 'diagram')) await page.locator('#explanation .enlarge').click();
	if ((await front()) !== pane) await page.locator('button.switch').click();
}
