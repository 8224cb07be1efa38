import { IMMUTABLE_FILE } from '../../../common/site-files.ts';

const RETRY_MS = 5000;
const TIMEOUT_MS = 60_000;

/**
 * Downloads the site's files into the browser's HTTP cache, so that an open page keeps working if the connection drops.
 * This replaces the service worker, which is unavailable over plain HTTP.
 */
export async function preload(): Promise<void> {
	const list = await fetchWithRetry('files.json', (response) => response.json() as Promise<object>);
	for (const name of Object.keys(list).filter((name) => IMMUTABLE_FILE.test(name)))
		await fetchWithRetry(name, (response) => response.arrayBuffer());
}

async function fetchWithRetry<T>(name: string, read: (response: Response) => Promise<T>): Promise<T> {
	for (;;) {
		try {
			return await read(await fetch(encodeURI(name), { priority: 'low', signal: AbortSignal.timeout(TIMEOUT_MS) }));
		} catch {
			await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
		}
	}
}
