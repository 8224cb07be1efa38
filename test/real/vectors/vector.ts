/** A test case extracted from an upstream project, such as SwarmKit. Its other fields depend on the file that it's in. */
export interface Vector {
	id: string;
	upstreamTest: string;
	[field: string]: unknown;
}

export interface VectorFile {
	topic: string;
	description: string;
	count: number;
	vectors: Vector[];
	/** Inputs that several vectors share, by name. */
	fixtures?: Record<string, unknown>;
}

export interface VectorResult {
	id: string;
	ok: boolean;
	/** The failure message with the expected and actual results, or '' if the test passed. */
	why: string;
}

/** Runs all vectors of a topic in order, because some depend on earlier ones. `file` also has their fixtures. */
export type TopicRunner = (vectors: readonly Vector[], file: VectorFile) => VectorResult[];

/** Builds a runner that checks each test vector independently. `check` returns [expected, actual]. */
export function each<V extends { id: string }>(check: (vector: V) => [unknown, unknown]): TopicRunner {
	return (vectors) => vectors.map((vector) => judge(vector.id, () => check(vector as unknown as V)));
}

/** Compares the two values that `check` returns. An exception also counts as a failure. */
export function judge(id: string, check: () => [unknown, unknown]): VectorResult {
	try {
		const [expected, actual] = check();
		if (sameJson(expected, actual)) return { id, ok: true, why: '' };
		return { id, ok: false, why: `expected ${JSON.stringify(expected)}, got ${JSON.stringify(actual)}` };
	} catch (error) {
		return { id, ok: false, why: error instanceof Error ? `${error.name}: ${error.message}` : String(error) };
	}
}

/** Compares two values as JSON. The order of keys doesn't matter, and null is the same as undefined. */
export function sameJson(a: unknown, b: unknown): boolean {
	return JSON.stringify(sorted(a)) === JSON.stringify(sorted(b));
}

function sorted(value: unknown): unknown {
	if (value === undefined) return null;
	if (Array.isArray(value)) return value.map(sorted);
	if (typeof value !== 'object' || value === null) return value;
	return Object.fromEntries(
		Object.entries(value)
			.filter(([, item]) => item !== undefined)
			.sort(([a], [b]) => (a < b ? -1 : 1))
			.map(([key, item]) => [key, sorted(item)])
	);
}

/** Calls `run`, and returns the message of the error that it throws, or null if it succeeds. */
export function errorOf(run: () => void): string | null {
	try {
		run();
		return null;
	} catch (error) {
		if (error instanceof Error) return error.message;
		throw error;
	}
}
