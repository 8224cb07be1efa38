/** The helper page that makes cross-origin requests. The Content Security Policy of all other pages forbids them. */
const FRAME = './fetch.html';
const TIMEOUT_MS = 30_000;

export interface RemoteResponse {
	status: number;
	/** The final URL, after redirects. */
	address: string;
	bytes: ArrayBuffer;
}

/**
 * Fetches a file from another site through a hidden iframe.
 * @param allowed the origins that may be contacted, in CSP `connect-src` syntax
 * @returns the response, or 'elsewhere' if a redirect to another origin was blocked. Browsers don't reveal that origin.
 * @throws if the request fails or times out
 */
export async function fetchRemote(address: string, allowed: string): Promise<RemoteResponse | 'elsewhere'> {
	const frame = document.createElement('iframe');
	frame.hidden = true;
	frame.src = new URL(FRAME, document.baseURI).href;
	const { port1, port2 } = new MessageChannel();
	try {
		return await new Promise((resolve, reject) => {
			setTimeout(() => reject(new Error('no answer')), TIMEOUT_MS);
			port1.onmessage = ({ data }: MessageEvent<RemoteResponse | 'elsewhere' | undefined>) => {
				if (data) resolve(data);
				else reject(new Error('refused'));
			};
			frame.onload = () => frame.contentWindow!.postMessage({ address, allowed }, '*', [port2]);
			document.body.append(frame);
		});
	} finally {
		frame.remove();
		port1.close();
	}
}
