import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export { default as EXPECTED } from './9d972808/expected.json';
export { default as LINKS } from './9d972808/links.json';

/** A file that commit 9d972808 made, or that was written for it. Never make these again with a newer version. */
export const fixture = (path: string): string => join(import.meta.dirname, '9d972808', path);
export const readFixture = (path: string): string => readFileSync(fixture(path), 'utf8');
