// Don't import Node modules here: this file is part of the public module, which also runs in browsers.
import type { EraId } from '../core/era/era.ts';
import { hasEra, unknownEraMessage } from '../core/era/eras.ts';

/** Invalid command-line arguments. `main` prints the message, and exits with code 2. */
export class UsageError extends Error {
	override name = 'UsageError';
}

/**
 * Validates the Docker version given with `--era`.
 * @throws UsageError
 */
export function parseEra(id: string): EraId {
	if (!hasEra(id)) throw new UsageError(unknownEraMessage(id));
	return id as EraId;
}
