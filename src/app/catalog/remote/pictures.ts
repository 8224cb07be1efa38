import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import { fetchRemote } from './fetch-remote.ts';

/** Limit on the total size of a lesson's images. */
const MAX_TOTAL_BYTES = 10_000_000;
const PICTURE = /<img src="([^"]+)" alt="([^"]*)">/g;
/**
 * The lesson fields that contain HTML. Other fields must not be rewritten, because commands can contain text that looks
 * like HTML.
 */
const HTML = new Set(['intro', 'html', 'ask', 'goal', 'say', 'because']);

/**
 * Inlines a remote lesson's images as data URLs, because the page can't load cross-origin images. This is safe because
 * `<img>` never runs scripts. Images that fail to load are replaced by their alt text.
 * @param file URL of the lesson's file
 */
export async function withPictures(lesson: Lesson, file: string): Promise<Lesson> {
	const sources = new Set<string>();
	mapHtml(lesson, (html) => {
		for (const [, source = ''] of html.matchAll(PICTURE)) sources.add(source);
		return html;
	});
	if (sources.size === 0) return lesson;
	let remainingBytes = MAX_TOTAL_BYTES;
	const loaded = new Map<string, string>();
	await Promise.all(
		[...sources].map(async (source) => {
			const { href, origin, pathname } = new URL(source, file);
			const response = await fetchRemote(href, origin).catch(() => undefined);
			if (!response || response === 'elsewhere' || response.status !== 200) return;
			remainingBytes -= response.bytes.byteLength;
			if (remainingBytes >= 0) loaded.set(source, await dataUrl(response.bytes, typeOf(pathname)));
		})
	);
	return mapHtml(lesson, (html) =>
		html.replace(PICTURE, (_, source: string, description: string) => {
			const data = loaded.get(source);
			return data === undefined ? description : `<img src="${data}" alt="${description}">`;
		})
	);
}

/** Returns a copy of the lesson with `change` applied to each HTML field. */
function mapHtml(lesson: Lesson, change: (html: string) => string): Lesson {
	return JSON.parse(JSON.stringify(lesson), (key, value: unknown) =>
		typeof value === 'string' && HTML.has(key) ? change(value) : value
	) as Lesson;
}

function typeOf(path: string): string {
	const extension = path.replace(/^.*\./, '').toLowerCase();
	return `image/${{ jpg: 'jpeg', svg: 'svg+xml' }[extension] ?? extension}`;
}

function dataUrl(bytes: ArrayBuffer, type: string): Promise<string> {
	return new Promise((resolve, reject) => {
		const reader = new FileReader();
		reader.onload = () => resolve(reader.result as string);
		reader.onerror = () => reject(reader.error!);
		reader.readAsDataURL(new Blob([bytes], { type }));
	});
}
