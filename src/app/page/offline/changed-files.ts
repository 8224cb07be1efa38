/** The contents of a site's files.json. Maps each path to the first 16 hex digits of the file's SHA-256. */
export type FileList = Readonly<Record<string, string>>;

/** Matches references to content-hashed files in an HTML page. */
const HASHED_FILE = /(?<="(?:\.\/)?)(?:assets|lessons)\/[\w./-]+-[\w-]{8}\.\w+(?=")/g;

/**
 * Returns true if a file is usable although its hash differs from the one in files.json. Hosts such as Cloudflare
 * recompress images and inject scripts into pages. A changed page is accepted if it only references files of this
 * version.
 * @param type the response's content type
 */
export function isHarmlessChange(name: string, type: string, content: ArrayBuffer, files: FileList): boolean {
	if (/\.(png|jpe?g|gif|svg|webp|avif)$/i.test(name)) return type.startsWith('image/');
	if (!name.endsWith('.html')) return false;
	const page = new TextDecoder().decode(content);
	const named = page.match(HASHED_FILE);
	return named ? named.every((file) => file in files) : page.includes('<title>Swarmlab</title>');
}

/** Thrown if the server's response doesn't match the file's hash in files.json. */
export class WrongFileError extends Error {
	override name = 'WrongFileError';

	constructor(readonly file: string) {
		super(`${file} isn't the file in files.json`);
	}
}
