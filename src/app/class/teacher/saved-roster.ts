// Keeps the roster in the browser, for a class without a server.
import { isStringArray } from '../../../classroom/progress/progress.ts';
import { isStoredRoster, type StoredRoster } from '../../../classroom/table/entries.ts';
import { parseStored, type PageStorage } from '../../storage/storage.ts';

export const ROSTER_KEY = 'class-roster';
/** Version 1 was a list of names, under this key. */
const NAMES_KEY = 'class-names';
const VERSION = 2;

export function loadRoster(storage: PageStorage): StoredRoster {
	const saved = parseStored(storage.read(ROSTER_KEY), isStoredRoster);
	if (!saved) return { names: parseStored(storage.read(NAMES_KEY), isStringArray) ?? [] };
	return { names: saved.names, ...(saved.numbers && { numbers: saved.numbers }) };
}

export function saveRoster(storage: PageStorage, roster: StoredRoster): void {
	const isSaved = storage.write(ROSTER_KEY, JSON.stringify({ version: VERSION, ...roster }));
	if (isSaved || roster.names.length === 0) storage.remove(NAMES_KEY);
}
