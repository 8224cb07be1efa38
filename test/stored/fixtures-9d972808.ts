import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export { default as EXPECTED } from './9d972808/expected.json';
export { default as LINKS } from './9d972808/links.json';

/** Returns the path of a fixture from commit 9d972808. Never regenerate these files with a newer version. */
export const fixture = (path: string): string => join(import.meta.dirname, '9d972808', path);
export const readFixture = (path: string): string => readFileSync(fixture(path), 'utf8');
