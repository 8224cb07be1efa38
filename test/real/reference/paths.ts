// Locations of other projects' test data (docs/contributing/maintaining.md).
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** The maintainers' folder next to the clone. It has the public data and the unpublished extracts. */
export const SHARED = resolve(import.meta.dirname, '../../../../shared');
/** The folder that `npm run test:data` downloads the public data into. */
export const DOWNLOADS = resolve(import.meta.dirname, '../../downloads');

/** Looks for a subfolder, because an unrelated folder next to the clone may also be called "shared". */
export const hasShared = (): boolean => existsSync(join(SHARED, 'reference'));

/** Returns the folder of a public data set, which may not exist. A download takes precedence over ../shared. */
export function publicData(name: string): string {
	const downloaded = join(DOWNLOADS, name);
	return existsSync(downloaded) || !hasShared() ? downloaded : join(SHARED, 'reference', name);
}
