// The package's module uses this in web pages, so it can't import anything of Node's.
import type { EraId } from '../core/era/era.ts';
import { hasEra, unknownEraMessage } from '../core/era/eras.ts';

/** The words after `swarmlab` make no sense. `main` prints the message in one line; the exit code is 2. */
export class UsageError extends Error {
	override name = 'UsageError';
}

/** The Docker version given as `--era ERA`. @throws UsageError */
export function eraNamed(id: string): EraId {
	if (!hasEra(id)) throw new UsageError(unknownEraMessage(id));
	return id as EraId;
}
