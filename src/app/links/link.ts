/** Of the links' form. Raise it if older pages would misunderstand a new link. They can ignore new fields by themselves. */
export const LINK_VERSION = 1;

/**
 * The longest link that the page offers. Browsers take more than 64,000 characters, but Slack only takes messages of up to
 * 4,000, and Telegram of up to 4,096.
 */
export const LONGEST_LINK = 4000;
/** Discord refuses longer messages. */
export const SHORT_LINK = 2000;

export class LinkError extends Error {
	override name = 'LinkError';
	constructor(
		readonly kind: 'damaged' | 'newer',
		/** Version of the link's form. */
		readonly version = 0
	) {
		super(`link: ${kind} (version ${version})`);
	}
}

/** What comes after `#/session/`. */
export async function writeLink(data: string): Promise<string> {
	for (let padding = ''; ; padding += ' ') {
		const link = `${LINK_VERSION}/${toBase64(await compress(data + padding))}`;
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
	} catch {
		throw new LinkError('damaged', Number(version));
	}
}

/** With a checksum, so that a link that was cut off or changed is recognised. */
const FORMAT = 'deflate';

async function compress(text: string): Promise<Uint8Array> {
	const stream = new Blob([text]).stream().pipeThrough(new CompressionStream(FORMAT));
	return new Uint8Array(await new Response(stream).arrayBuffer());
}

function decompress(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
	return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream(FORMAT))).text();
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
