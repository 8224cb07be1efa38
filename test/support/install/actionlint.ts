import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { condaInstall } from './conda-install.ts';

const FOLDER = resolve('node_modules/.cache/actionlint');
export const ACTIONLINT = join(FOLDER, 'bin/actionlint');

export const provideActionlint = (): boolean => existsSync(ACTIONLINT) || condaInstall('actionlint', FOLDER);
