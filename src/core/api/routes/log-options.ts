import type { LogOptions } from '../backend.ts';
import { ApiError } from '../error.ts';
import type { Query } from '../query.ts';

/**
 * Parses the query of a container, service or task logs request. Source: moby
 * api/server/router/container/container_routes.go.
 * @param errorKind the kind of ApiError to throw if neither stdout nor stderr is selected
 */
export function logOptions(query: Query, errorKind: 'invalid' | 'system' = 'invalid'): LogOptions {
	const stdout = query.flag('stdout');
	const stderr = query.flag('stderr');
	if (!stdout && !stderr) throw new ApiError(errorKind, 'Bad parameters: you must choose at least one stream');
	const since = query.seconds('since');
	const until = query.seconds('until');
	// A non-numeric `tail` selects all lines.
	const tail = /^\d+$/.test(query.get('tail')) ? Number(query.get('tail')) : undefined;
	return {
		stdout,
		stderr,
		follow: query.flag('follow'),
		timestamps: query.flag('timestamps'),
		details: query.flag('details'),
		...(since !== undefined && since !== 0 && { since }),
		...(until !== undefined && until !== 0 && { until }),
		...(tail !== undefined && { tail })
	};
}
