// Stores the class table in IndexedDB. Its recordings are too large for localStorage, where they would displace the
// teacher's own work.
import type { ReplayResult } from '../../../core/grading/attempt.ts';
import type { Decision } from '../../../classroom/table/decisions.ts';
import type { RefusedFile, Report } from '../../../classroom/uploads/report.ts';

/**
 * Version of the database schema. Increase it when the report format changes, and add a migration in `onupgradeneeded`.
 */
const VERSION = 1;
const STORE = 'table';

/**
 * One IndexedDB record of the class table. Entries are stored separately so that two tabs don't overwrite each other's
 * additions.
 */
export type TableEntry = { key: string } & (
	| { report: Report }
	| { refused: RefusedFile }
	| { decision: Decision; /** Key of the report that the decision applies to. */ of: string }
	| {
			replayed: ReplayResult;
			lesson: string;
			/** Key of the report that was replayed. */ of: string;
			/** Identifies the version of the site that ran the replay. */ site: string;
	  }
);

let database: Promise<IDBDatabase> | undefined;

async function withStore<T>(mode: IDBTransactionMode, use: (store: IDBObjectStore) => T): Promise<T> {
	database ??= new Promise((resolve, reject) => {
		const request = indexedDB.open('swarmlab.class', VERSION);
		request.onupgradeneeded = () => request.result.createObjectStore(STORE, { keyPath: 'key' });
		request.onsuccess = () => resolve(request.result);
		request.onerror = () => reject(request.error!);
	});
	const transaction = (await database).transaction(STORE, mode);
	const result = use(transaction.objectStore(STORE));
	// Commit explicitly, so that an immediate reload doesn't abort the transaction.
	transaction.commit();
	return new Promise((resolve, reject) => {
		transaction.oncomplete = () => resolve(result);
		transaction.onabort = () => reject(transaction.error!);
	});
}

export const loadEntries = async (): Promise<TableEntry[]> =>
	(await withStore('readonly', (store) => store.getAll())).result as TableEntry[];

export const saveEntries = (entries: readonly TableEntry[]): Promise<void> =>
	withStore('readwrite', (store) => entries.forEach((entry) => store.put(entry)));

export const clearEntries = (): Promise<void> => withStore('readwrite', (store) => void store.clear());
