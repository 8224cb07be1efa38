import { parseJson } from '../../formats/lenient.ts';

export type Query = ReadonlyMap<string, string>;

/** Parses the `filters` parameter, which has the form `{"name":{"db":true}}` or `{"name":["db"]}`. */
export function filtersOf(query: Query): Record<string, string[]> {
	const wanted: Record<string, string[]> = {};
	const parsed = parseJson(query.get('filters') ?? '{}') as
		Record<string, string[] | Record<string, boolean> | null> | null | undefined;
	for (const [key, values] of Object.entries(parsed ?? {})) {
		if (values === null) return {};
		wanted[key] = Array.isArray(values) ? values : Object.keys(values);
	}
	return wanted;
}

/** Source: boolValue in api/utils.go. */
export function isTrue(value: string | undefined): boolean {
	return !['', '0', 'no', 'false', 'none'].includes((value ?? '').trim().toLowerCase());
}
