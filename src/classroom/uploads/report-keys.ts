import { sha256Hex } from '../../core/formats/sha256.ts';
import { accountKey, candidatesIn } from './accounts.ts';
import type { Report } from './report.ts';

function memoize<T>(make: (report: Report) => T): (report: Report) => T {
	const known = new WeakMap<Report, T>();
	return (report) => known.get(report) ?? known.set(report, make(report)).get(report)!;
}

/**
 * Identifies a report by its content and uploader. The teacher's decisions are stored under this key, so the algorithm
 * must not change.
 */
export const reportKey = memoize((report): string => {
	const { seat, source, name, savedAt, lessons, state, assignment, checksum } = report;
	if (seat && !assignment) return `seat ${seat}`;
	const uploader = [seat, report.account?.id, ...candidatesIn(source).map(accountKey)];
	// Include `state`, because an edited copy has the same stored checksum as its original.
	const content = state === 'missing' ? source : [name, savedAt, lessons, state, checksum];
	return sha256Hex(JSON.stringify([uploader, content])).slice(0, 20);
});

/** A hash of each recording's inputs, by lesson. */
export const hashesOf = memoize(({ attempts = {} }): Record<string, string[]> => {
	const hashOf = (attempt: { recording?: { inputs?: unknown } } | null): string | [] => {
		const inputs = attempt?.recording?.inputs;
		return Array.isArray(inputs) && inputs.length > 0 ? sha256Hex(JSON.stringify(inputs)) : [];
	};
	return Object.fromEntries(
		Object.entries(attempts).map(([lesson, own]) => [lesson, Array.isArray(own) ? own.flatMap(hashOf) : []])
	);
});
