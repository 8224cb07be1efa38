import { download } from '../dom/download.ts';
import { creditedSite } from './credit.ts';
import { standaloneSvg } from './standalone-svg.ts';

export type PictureFormat = 'svg' | 'png';

/** Pictures are rasterised at twice the size, so that they look sharp on slides and phones. */
const SCALE = 2;
/** The maximum canvas area in mobile Safari. */
const MAX_PIXELS = 16_000_000;
/** How long to wait for a diagram's entry animation before capturing it (see cluster/diagrams/motion.ts). */
const APPEAR_MS = 600;

interface Picture {
	/** The file name, without an extension. */
	name: string;
	title: string;
	/** Lines of plain text below the drawing. */
	notes?: readonly string[];
}

/**
 * Downloads a lesson's box diagram or plot as an SVG or PNG file.
 * @returns the file's name
 * @throws if the diagram leaves the page before it's captured
 */
export async function savePicture(
	element: HTMLElement,
	{ name, title, notes = [] }: Picture,
	format: PictureFormat
): Promise<string> {
	await new Promise((resolve) =>
		requestAnimationFrame(() => setTimeout(() => requestAnimationFrame(resolve), APPEAR_MS))
	);
	// An element outside the document has no styles or sizes to copy.
	if (!element.isConnected) throw new Error('The diagram is no longer on the page.');
	const svg = standaloneSvg(element, title, [...notes, `Swarmlab ${creditedSite()}`]);
	const file = `${name.replaceAll('/', '-')}.${format}`;
	if (format === 'svg') download(svg, file, 'image/svg+xml');
	else download(await (await canvasOf(svg)).convertToBlob(), file, 'image/png');
	return file;
}

/** Returns a data URL for an SVG document, because the Content Security Policy doesn't allow blob images. */
export const svgAddress = (svg: string): string => `data:image/svg+xml,${encodeURIComponent(svg)}`;

/** Rasterises an SVG document. */
export async function canvasOf(svg: string): Promise<OffscreenCanvas> {
	const image = new Image();
	image.src = svgAddress(svg);
	await image.decode();
	const scale = Math.min(SCALE, Math.sqrt(MAX_PIXELS / (image.width * image.height)));
	const canvas = new OffscreenCanvas(Math.floor(image.width * scale), Math.floor(image.height * scale));
	canvas.getContext('2d', { willReadFrequently: true })!.drawImage(image, 0, 0, canvas.width, canvas.height);
	return canvas;
}
