import { existsSync } from 'node:fs';

/** True in a clone of the repository, and false in the installed package. */
export const isInProject = existsSync(new URL('../../test/real', import.meta.url));
