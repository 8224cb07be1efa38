import { NEVER_CHANGES } from '../../../common/site-files.ts';

const RETRY_MS = 5000;
const PATIENCE_MS = 60_000;

/**
 * Downloads the site's files into the browser's HTTP cache, so that an open page keeps working if the connection drops.
 * This replaces the service worker, which is unavailable over plain HTTP.
 */
export async function preload(): Promise<void> {
	const list = await loaded('files.json', (response) => response.json() as Promise<object>);
	for (const name of Object.keys(list).filter((name) => NEVER_CHANGES.test(name)))
		await loaded(name, (response) => response.arrayBuffer());
}

async function loaded<T>(name: string, read: (response: Response) => Promise<T>): Promise<T> {
	for (;;) {
		try {
			return await read(await fetch(encodeURI(name), { priority: 'low', signal: AbortSignal.timeout(PATIENCE_MS) }));
		} catch {
			await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
		}
	}
}
