import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Returns the path of a file in the installed package's `lib` folder. */
export const inPackage = (name: string): string => join(fileURLToPath(import.meta.url), '..', name);

/** Resolves a path relative to the repository's root. */
export const inProject = (name: string): string => inPackage(join('../..', name));
