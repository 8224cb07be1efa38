import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import { fetchElsewhere } from './fetch-elsewhere.ts';

/** Of all pictures in a lesson. */
const LARGEST_BYTES = 10_000_000;
const PICTURE = /<img src="([^"]+)" alt="([^"]*)">/g;
/** The fields of a lesson that are HTML (core/lesson/lesson-types.ts). Commands may contain something that looks like it. */
const HTML = new Set(['intro', 'html', 'ask', 'goal', 'say', 'because']);

/**
 * Loads a lesson's pictures from where its file is, and puts them into it: the page can't show pictures from other sites. As
 * images, they can't run scripts. If one can't be loaded, its description takes its place.
 * @param file address of the lesson's file
 */
export async function withPictures(lesson: Lesson, file: string): Promise<Lesson> {
	const sources = new Set<string>();
	inHtml(lesson, (html) => {
		for (const [, source = ''] of html.matchAll(PICTURE)) sources.add(source);
		return html;
	});
	if (sources.size === 0) return lesson;
	let room = LARGEST_BYTES;
	const loaded = new Map<string, string>();
	await Promise.all(
		[...sources].map(async (source) => {
			const { href, origin, pathname } = new URL(source, file);
			const answer = await fetchElsewhere(href, origin).catch(() => undefined);
			if (!answer || answer === 'elsewhere' || answer.status !== 200) return;
			room -= answer.bytes.byteLength;
			if (room >= 0) loaded.set(source, await dataAddress(answer.bytes, typeOf(pathname)));
		})
	);
	return inHtml(lesson, (html) =>
		html.replace(PICTURE, (_, source: string, description: string) => {
			const data = loaded.get(source);
			return data === undefined ? description : `<img src="${data}" alt="${description}">`;
		})
	);
}

/** The same lesson with other HTML. */
function inHtml(lesson: Lesson, change: (html: string) => string): Lesson {
	return JSON.parse(JSON.stringify(lesson), (key, value: unknown) =>
		typeof value === 'string' && HTML.has(key) ? change(value) : value
	) as Lesson;
}

function typeOf(path: string): string {
	const extension = path.replace(/^.*\./, '').toLowerCase();
	return `image/${{ jpg: 'jpeg', svg: 'svg+xml' }[extension] ?? extension}`;
}

function dataAddress(bytes: ArrayBuffer, type: string): Promise<string> {
	return new Promise((resolve, reject) => {
		const reader = new FileReader();
		reader.onload = () => resolve(reader.result as string);
		reader.onerror = () => reject(reader.error!);
		reader.readAsDataURL(new Blob([bytes], { type }));
	});
}
