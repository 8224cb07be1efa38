import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The path of a file that the installed package has next to its scripts. */
export const inPackage = (name: string): string => join(fileURLToPath(import.meta.url), '..', name);

/** The path of a file in a clone of the project. */
export const inProject = (name: string): string => inPackage(join('../..', name));
