import type { BrowserContextOptions, Page } from 'playwright';
import type { Release } from '../../stored/releases.ts';

/** Returns the options for a browser profile in which `origin` has the localStorage of a dump. */
export function withStorage(origin: string, release: Release, dump: string): BrowserContextOptions {
	const localStorage = Object.entries(release.localStorage(dump)).map(([name, value]) => ({ name, value }));
	return { storageState: { cookies: [], origins: [{ origin, localStorage }] } };
}

/** Older dumps list an object store's `entries` with their keys, and newer ones only its `rows`. */
type Store = { keyPath: string } & ({ entries: [unknown, unknown][] } | { rows: unknown[] });

/** Creates the IndexedDB databases of a dump. */
export async function restoreDatabases(page: Page, release: Release, dump: string): Promise<void> {
	type Dump = { indexedDB: Record<string, { version: number; stores: Record<string, Store> }> };
	await page.evaluate(async (databases) => {
		for (const [name, { version, stores }] of Object.entries(databases)) {
			const request = indexedDB.open(name, version);
			request.onupgradeneeded = () => {
				for (const [id, dumped] of Object.entries(stores)) {
					const store = request.result.createObjectStore(id, { keyPath: dumped.keyPath });
					for (const row of 'rows' in dumped ? dumped.rows : dumped.entries.map(([, value]) => value)) store.put(row);
				}
			};
			await new Promise((resolve) => (request.onsuccess = resolve));
			request.result.close();
		}
	}, release.json<Dump>(dump).indexedDB);
}
