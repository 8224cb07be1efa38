import type { Locator, Page } from 'playwright';

export interface Point {
	x: number;
	y: number;
}

/** Where a phone and a tablet lie in somebody's hands. */
export const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
export const TABLET = { viewport: { width: 1024, height: 768 }, hasTouch: true, isMobile: true };

/** A finger goes along these points without leaving the screen in between. */
export async function dragFinger(page: Page, first: Point, ...others: Point[]): Promise<void> {
	const devtools = await page.context().newCDPSession(page);
	const send = (type: 'touchStart' | 'touchMove' | 'touchEnd', touchPoints: Point[]) =>
		devtools.send('Input.dispatchTouchEvent', { type, touchPoints });
	await send('touchStart', [first]);
	for (const point of others) await send('touchMove', [point]);
	// It rests before it's lifted. Otherwise, the browser takes the next tap for one that stops the movement.
	await page.waitForTimeout(150);
	await send('touchMove', [others.at(-1) ?? first]);
	await send('touchEnd', []);
	await devtools.detach();
}

export async function centre(mark: Locator): Promise<Point> {
	const box = (await mark.boundingBox())!;
	return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}
