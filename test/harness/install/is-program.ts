import { accessSync, constants } from 'node:fs';

export function isProgram(path: string | undefined): boolean {
	if (!path) return false;
	try {
		accessSync(path, constants.X_OK);
		return true;
	} catch {
		return false;
	}
}
