// The teacher's table in IndexedDB. Recordings wouldn't fit into localStorage, or would crowd out the teacher's own work.
import type { ReplayResult } from '../../core/grading/attempt.ts';
import type { Decision } from '../../classroom/table/decisions.ts';
import type { Refused, Report } from '../../classroom/uploads/report.ts';

/** Raise it when a report gets another form, and migrate in `onupgradeneeded`. */
const VERSION = 1;
const STORE = 'table';

/** Each has a record of its own, so that two tabs add to the table and don't replace it. */
export type Entry = { key: string } & (
	| { report: Report }
	| { refused: Refused }
	| { decision: Decision; /** The report's key. */ of: string }
	| {
			replayed: ReplayResult;
			lesson: string;
			/** The report's key. */ of: string;
			/** What has replayed it. */ site: string;
	  }
);

let database: Promise<IDBDatabase> | undefined;

async function inStore<T>(mode: IDBTransactionMode, use: (store: IDBObjectStore) => T): Promise<T> {
	database ??= new Promise((resolve, reject) => {
		const request = indexedDB.open('swarmlab.class', VERSION);
		request.onupgradeneeded = () => request.result.createObjectStore(STORE, { keyPath: 'key' });
		request.onsuccess = () => resolve(request.result);
		request.onerror = () => reject(request.error!);
	});
	const transaction = (await database).transaction(STORE, mode);
	const result = use(transaction.objectStore(STORE));
	// Otherwise, a reload right now would undo it.
	transaction.commit();
	return new Promise((resolve, reject) => {
		transaction.oncomplete = () => resolve(result);
		transaction.onabort = () => reject(transaction.error!);
	});
}

export const keptEntries = async (): Promise<Entry[]> =>
	(await inStore('readonly', (store) => store.getAll())).result as Entry[];

export const keepEntries = (entries: readonly Entry[]): Promise<void> =>
	inStore('readwrite', (store) => entries.forEach((entry) => store.put(entry)));

export const forgetEntries = (): Promise<void> => inStore('readwrite', (store) => void store.clear());
