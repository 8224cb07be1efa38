import type { Case } from './cases.ts';
import { contexts } from './contexts.ts';
import { help } from './help.ts';
import { images } from './images.ts';
import { login } from './login.ts';
import { system } from './system.ts';

/** Test cases, grouped by topic. Each group's recorded output is in the .jsonl file of the same name. */
export const ALL_CASES: Readonly<Record<string, readonly Case[]>> = { contexts, help, images, login, system };
