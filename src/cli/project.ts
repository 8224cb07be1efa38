import { existsSync } from 'node:fs';

/** Whether this runs in a clone of the project, and not in the installed package. */
export const isInProject = existsSync(new URL('../../test/harness', import.meta.url));
