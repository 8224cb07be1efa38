import type { Case } from './cases.ts';
import { contexts } from './contexts.ts';
import { help } from './help.ts';
import { images } from './images.ts';
import { login } from './login.ts';
import { system } from './system.ts';

/** All cases by family. A family's name is also the name of its recording file. */
export const ALL_CASES: Readonly<Record<string, readonly Case[]>> = { contexts, help, images, login, system };
