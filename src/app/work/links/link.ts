/**
 * Of the links' form. Raise it if older pages would misunderstand a new link, or lose a part of its session. Version 2 is version 1
 * with the other branches, and version 3 has files. Links have the oldest version that will do (`fileVersionOf`).
 */
export const LINK_VERSION = 3;

/**
 * The longest link that the page offers. Browsers take more than 64,000 characters, but Slack only takes messages of up to
 * 4,000, and Telegram of up to 4,096.
 */
export const LONGEST_LINK = 4000;
/** Discord refuses longer messages. */
export const SHORT_LINK = 2000;

/** What a link can inflate to: as much as a recording file, and a hundred times what the longest links need. */
export const MOST_MEGABYTES = 4;

export class LinkError extends Error {
	override name = 'LinkError';
	constructor(
		readonly kind: 'damaged' | 'newer' | 'large',
		/** Version of the link's form. */
		readonly version = 0
	) {
		super(`link: ${kind} (version ${version})`);
	}
}

/** What comes after `#/session/`. */
export async function writeLink(data: string, version = 1): Promise<string> {
	for (let padding = ''; ; padding += ' ') {
		const link = `${version}/${toBase64(await compress(data + padding))}`;
		// Some programs don't take a sign at the end of an address for a part of it.
		if (!/[-_]$/.test(link)) return link;
	}
}

/** @throws LinkError */
export async function readLink(link: string): Promise<string> {
	// Programs that find addresses in a text may add what comes after them, such as a full stop or a bracket.
	const [, version, text] = /^(\d+)\/([\w-]+)/.exec(link) ?? [];
	if (text === undefined) throw new LinkError('damaged');
	if (Number(version) > LINK_VERSION) throw new LinkError('newer', Number(version));
	try {
		return await decompress(fromBase64(text));
	} catch (error) {
		throw error instanceof LinkError ? error : new LinkError('damaged', Number(version));
	}
}

/** With a checksum, so that a link that was cut off or changed is recognised. */
const FORMAT = 'deflate';

async function compress(text: string): Promise<Uint8Array> {
	const stream = new Blob([text]).stream().pipeThrough(new CompressionStream(FORMAT));
	return new Uint8Array(await new Response(stream).arrayBuffer());
}

/** Browsers inflate a whole chunk at once, and each byte can become a thousand. */
const CHUNK_BYTES = 1024;

async function decompress(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
	const { readable, writable } = new DecompressionStream(FORMAT);
	const writer = writable.getWriter();
	const feed = async (): Promise<void> => {
		for (let at = 0; at < bytes.length; at += CHUNK_BYTES) await writer.write(bytes.subarray(at, at + CHUNK_BYTES));
		await writer.close();
	};
	// Whatever goes wrong there, the reader hears of it.
	feed().catch(() => {});
	const reader = readable.getReader();
	const parts: Uint8Array<ArrayBuffer>[] = [];
	for (let size = 0; size <= MOST_MEGABYTES * 1e6;) {
		const { done, value } = await reader.read();
		if (done) return new Blob(parts).text();
		parts.push(value);
		size += value.length;
	}
	reader.cancel().catch(() => {});
	throw new LinkError('large');
}

function toBase64(bytes: Uint8Array): string {
	return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
		.replaceAll('+', '-')
		.replaceAll('/', '_')
		.replace(/=+$/, '');
}

function fromBase64(text: string): Uint8Array<ArrayBuffer> {
	return Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (letter) => letter.charCodeAt(0));
}
