/** A page of this site that may contact others (public/fetch.html). The policy of all other pages forbids it. */
const FRAME = './fetch.html';
const PATIENCE_MS = 30_000;

export interface Answer {
	status: number;
	/** Where it comes from in the end. */
	address: string;
	bytes: ArrayBuffer;
}

/**
 * Loads a file from another site.
 * @param allowed sites that may answer, in the words of a `connect-src` policy: redirects to them are followed
 * @returns 'elsewhere' for a redirect to any other site, which isn't contacted. Browsers don't tell which one it is.
 * @throws if that isn't possible, which browsers don't explain
 */
export async function fetchElsewhere(address: string, allowed: string): Promise<Answer | 'elsewhere'> {
	const frame = document.createElement('iframe');
	frame.hidden = true;
	frame.src = new URL(FRAME, document.baseURI).href;
	const { port1, port2 } = new MessageChannel();
	try {
		return await new Promise((resolve, reject) => {
			setTimeout(() => reject(new Error('no answer')), PATIENCE_MS);
			port1.onmessage = ({ data }: MessageEvent<Answer | 'elsewhere' | undefined>) => {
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
