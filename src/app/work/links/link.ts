/**
 * The newest version of the link format. Increase it if older pages would misread a new link. Version 2 added branches,
 * version 3 files, version 4 posts' clusters, version 5 the browser's kept connections, version 6 the time that
 * stand-ins take to start, and version 7 puzzles. Each link uses the lowest version that can represent it (see `fileVersionOf`).
 */
export const LINK_VERSION = 7;

/**
 * The maximum length of a shared link. Browsers accept over 64,000 characters, but Slack limits messages to 4,000, and
 * Telegram to 4,096.
 */
export const MAX_LINK_LENGTH = 4000;
/** Discord's message length limit. Longer links get a warning. */
export const WARN_LINK_LENGTH = 2000;

/**
 * The maximum decompressed size of a link. It matches the limit for recording files, and is about 100 times what real
 * links need.
 */
export const MAX_MEGABYTES = 4;

export class LinkError extends Error {
	override name = 'LinkError';
	constructor(
		readonly kind: 'damaged' | 'newer' | 'large',
		/** The link's format version. */
		readonly version = 0
	) {
		super(`link: ${kind} (version ${version})`);
	}
}

/** Compresses `data` into the part of a link that follows `#/session/`. */
export async function writeLink(data: string, version = 1): Promise<string> {
	for (let padding = ''; ; padding += ' ') {
		const link = `${version}/${toBase64(await compress(data + padding))}`;
		// Pad the data until the link doesn't end in `-` or `_`, which some programs drop when they detect URLs.
		if (!/[-_]$/.test(link)) return link;
	}
}

/**
 * Decompresses a link's payload.
 * @throws LinkError if the link is damaged, too large or too new
 */
export async function readLink(link: string): Promise<string> {
	// Ignore trailing characters, because programs that detect URLs may include a following full stop or bracket.
	const [, version, text] = /^(\d+)\/([\w-]+)/.exec(link) ?? [];
	if (text === undefined) throw new LinkError('damaged');
	if (Number(version) > LINK_VERSION) throw new LinkError('newer', Number(version));
	try {
		return await decompress(fromBase64(text));
	} catch (error) {
		throw error instanceof LinkError ? error : new LinkError('damaged', Number(version));
	}
}

/** Unlike 'deflate-raw', this format has a checksum, which detects truncated or altered links. */
const FORMAT = 'deflate';

async function compress(text: string): Promise<Uint8Array> {
	const stream = new Blob([text]).stream().pipeThrough(new CompressionStream(FORMAT));
	return new Uint8Array(await new Response(stream).arrayBuffer());
}

/**
 * Input is decompressed in small chunks to enforce the size limit, because each chunk is inflated at once and can grow
 * a thousandfold.
 */
const CHUNK_BYTES = 1024;

async function decompress(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
	const { readable, writable } = new DecompressionStream(FORMAT);
	const writer = writable.getWriter();
	const feed = async (): Promise<void> => {
		for (let at = 0; at < bytes.length; at += CHUNK_BYTES) await writer.write(bytes.subarray(at, at + CHUNK_BYTES));
		await writer.close();
	};
	// Ignore errors here, because `reader.read()` reports them too.
	feed().catch(() => {});
	const reader = readable.getReader();
	const parts: Uint8Array<ArrayBuffer>[] = [];
	for (let size = 0; size <= MAX_MEGABYTES * 1e6;) {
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
		.replace(/(?<!=)=+$/, '');
}

function fromBase64(text: string): Uint8Array<ArrayBuffer> {
	return Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (letter) => letter.charCodeAt(0));
}
