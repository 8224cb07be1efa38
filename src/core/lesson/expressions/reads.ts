// What an expression reads and names, as plain data. This file needs no parser, so the page can use it.

/** In a field's path or a call, stands for a key or an argument that isn't written out. */
export const ANY = '*';
/** In a field's path, stands for an item of a list, or for each key in a loop over a map. */
export const ITEM = '[]';

/**
 * Each list is in the order of the source, without duplicates. Numbers are kept as text, so that variants substitute them.
 * A loop over a literal list counts as written out: `['web', 'api'].all(s, converged(s))` has two calls.
 */
export interface Reads {
	/**
	 * The fields' paths, such as `['services', 'web', 'running']` or `['before', 'requests', ITEM, 'port']`. `tasksOf` and
	 * `running` read `tasks`, and `runs` and `successes` read `programs`. `'web' in services` reads `['services', 'web']`.
	 */
	fields: string[][];
	/** The calls of Swarmlab's functions, such as `['serves', 'web', '8080']`. `ran(['a', 'b'])` is two calls. */
	calls: string[][];
	/** Every string and number, and every key that's a name, such as `web` and `zone` in `services.web.labels.zone`. */
	literals: string[];
	services: string[];
	/** Published ports. */
	ports: string[];
	machines: string[];
	/** The keys of `files`, such as `compose.yaml`. */
	files: string[];
}

/** Anything with stored `Reads`, such as a goal or an invariant. Empty lists are left out, to keep lessons small. */
export interface Reader {
	reads?: Partial<Reads>;
}

export const readsOf = ({ reads }: Reader): Reads => ({
	fields: [],
	calls: [],
	literals: [],
	services: [],
	ports: [],
	machines: [],
	files: [],
	...reads
});

/** Returns a path without its leading `before`. */
export const withoutBefore = (path: readonly string[]): readonly string[] =>
	path[0] === 'before' ? path.slice(1) : path;

/**
 * Returns true if a field at or below one of the paths is read, now or from `before`.
 * @param paths keys with dots between them, where `*` matches any key: `test.code`, `nodes.*.role`, `tasks.*.node`
 */
export const readsField = ({ reads }: Reader, ...paths: string[]): boolean =>
	paths.some((path) =>
		reads?.fields
			?.map(withoutBefore)
			.some((field) => path.split('.').every((key, i) => key === field[i] || (key === ANY && i < field.length)))
	);

/** Returns true if one of the functions is called. */
export const callsFunction = ({ reads }: Reader, ...names: string[]): boolean =>
	reads?.calls?.some(([name]) => names.includes(name!)) ?? false;

/** Returns the words of all literals, so that `ran('docker service ps web')` has `web`. */
export const wordsRead = ({ reads }: Reader): string[] =>
	(reads?.literals ?? []).flatMap((text) => text.match(/[\w-]+/g) ?? []);
