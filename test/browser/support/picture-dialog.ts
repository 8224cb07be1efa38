import type { Download, FrameLocator, Page } from 'playwright';
import { picture } from '../../../src/languages/en/picture.ts';

/** Saves a picture from the open dialog, and closes the dialog. */
export async function downloadPicture(
	page: Page,
	format: keyof typeof picture.formats,
	frame: Page | FrameLocator = page
): Promise<Download> {
	const dialog = frame.getByRole('dialog', { name: picture.title });
	await dialog.getByRole('radio', { name: picture.formats[format] }).click();
	await dialog.getByRole('img').waitFor();
	const [download] = await Promise.all([
		page.waitForEvent('download'),
		dialog.getByRole('button', { name: picture.save(format.toUpperCase()) }).click()
	]);
	await dialog.getByRole('button', { name: picture.close }).click();
	return download;
}
