import { isRefusal, KINDS, type DrillFinding } from '../../core/drill/report.ts';
import { UsageError } from '../usage-error.ts';

/**
 * Parses the values of `--fail-on`.
 * @returns a predicate that's true for findings that should fail the command
 * @throws UsageError
 */
export function failsOn(values: readonly string[]): (found: DrillFinding) => boolean {
	const named = new Set(
		values.length > 0 ? values.flatMap((list) => list.split(',').map((word) => word.trim())) : ['error']
	);
	for (const word of named)
		if (!['error', 'warning', 'never', ...KINDS].includes(word))
			throw new UsageError(
				`"${word}" isn't a valid value for --fail-on. Use error, warning, never, or a list with any of these kinds: ${KINDS.join(', ')}`
			);
	if (named.has('never')) {
		if (named.size > 1) throw new UsageError("--fail-on never can't be combined with other values");
		return () => false;
	}
	return (found) => isRefusal(found) || named.has('warning') || named.has(found.level) || named.has(found.kind);
}
