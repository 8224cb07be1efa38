/** Path → the first 16 hexadecimal digits of the file's SHA-256. The build and `swarmlab site` write it into each site. */
export type FileList = Readonly<Record<string, string>>;

/** A file with a hash in its name, as our pages name it. */
const NAMED = /(?<="(?:\.\/)?)(?:assets|lessons)\/[\w./-]+-[\w-]{8}\.\w+(?=")/g;

/**
 * Whether a file is good enough although it doesn't have the hash in the list. Hosts such as Cloudflare add scripts to pages
 * and make pictures smaller. Such a page must still be ours, and name only files of this version.
 * @param type the response's content type
 */
export function isHarmlessChange(name: string, type: string, content: ArrayBuffer, files: FileList): boolean {
	if (/\.(png|jpe?g|gif|svg|webp|avif)$/i.test(name)) return type.startsWith('image/');
	if (!name.endsWith('.html')) return false;
	const page = new TextDecoder().decode(content);
	const named = page.match(NAMED);
	return named ? named.every((file) => file in files) : page.includes('<title>Swarmlab</title>');
}

/** The server doesn't send the file that the list means. */
export class WrongFileError extends Error {
	override name = 'WrongFileError';

	constructor(readonly file: string) {
		super(`${file} isn't the file in files.json`);
	}
}
