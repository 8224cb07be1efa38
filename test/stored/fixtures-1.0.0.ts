import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export { default as EXPECTED } from './1.0.0/expected.json';
export { default as LINKS } from './1.0.0/links.json';

/** Returns the path of a fixture from Swarmlab 1.0.0. Never regenerate these files with a newer version. */
export const fixture = (path: string): string => join(import.meta.dirname, '1.0.0', path);
export const readFixture = (path: string): string => readFileSync(fixture(path), 'utf8');
