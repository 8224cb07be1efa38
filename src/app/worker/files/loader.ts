import { globalName, type Catalog } from './catalog.ts';

/** A function, or what makes a value. */
export type Code = (this: unknown, ...args: unknown[]) => unknown;

interface Place {
	file: number;
	index: number;
}

/** How files get into the worker. Each of them calls `Loader.add` when it runs. */
export interface Transport {
	/** Nothing else happens in the meantime. @throws if it can't be loaded */
	now(name: string): void;
	soon(name: string): Promise<unknown>;
	/** Real milliseconds. */
	clock(): number;
}

/** Real milliseconds until a file that couldn't be loaded is requested once more. */
const AGAIN_MS = 1000;

/**
 * Makes the built worker look like one program, although only some of its files are there. All its top-level functions and
 * values are globals. A function's file is loaded when it's first called, and a value's file when it's first read. That blocks
 * the worker, so the simulation can't tell whether it had to wait.
 */
export class Loader {
	/** Real milliseconds for which the worker was blocked. */
	blockedMs = 0;
	/** The last file that couldn't be loaded. The simulation may have caught the error, but mustn't go on. */
	failure: Error | undefined;
	/** By file. */
	private readonly codes: (readonly Code[] | undefined)[] = [];
	/** By the number of a function or value. */
	private readonly places: Place[] = [];

	constructor(
		readonly catalog: Catalog,
		private readonly transport: Transport
	) {
		catalog.counts.forEach(([functions, values], file) => {
			for (let index = 0; index < functions + values; index++) {
				const place = { file, index };
				const name = globalName(this.places.push(place) - 1);
				if (index < functions) this.declareFunction(name, place);
				else this.declareValue(name, place);
			}
		});
	}

	add(file: number, codes: readonly Code[]): void {
		this.codes[file] ??= codes;
	}

	/** Gives a class those of its methods that are in other files. @param methods their numbers, by name */
	complete<Class extends { prototype: object }>(type: Class, methods: Readonly<Record<string, number>>): Class {
		for (const [name, number] of Object.entries(methods)) {
			const install = (method: Code): Code => put(type.prototype, name, method);
			install(this.functionAt(this.places[number]!, install));
		}
		return type;
	}

	/**
	 * Loads files in the background. Those that fail are tried again when they're needed.
	 * @returns undefined if all are there
	 */
	loadAhead(files: readonly number[]): Promise<unknown> | undefined {
		const missing = files.filter((file) => !this.codes[file]);
		if (missing.length === 0) return undefined;
		return Promise.allSettled(missing.map((file) => this.transport.soon(this.catalog.names[file]!)));
	}

	/** Once it has been read, a global never changes, so a function is always equal to itself. */
	private declareFunction(name: string, place: Place): void {
		const get = (): Code => put(globalThis, name, this.functionAt(place));
		Object.defineProperty(globalThis, name, { get, configurable: true });
	}

	private declareValue(name: string, place: Place): void {
		const get = (): unknown => {
			const make = this.codeAt(place);
			// A variable is undefined while its module is still running.
			put(globalThis, name, undefined);
			try {
				return put(globalThis, name, make());
			} catch (error) {
				this.declareValue(name, place);
				throw error;
			}
		};
		const set = (value: unknown): void => {
			get();
			put(globalThis, name, value);
		};
		Object.defineProperty(globalThis, name, { get, set, configurable: true });
	}

	/** The function itself if its file is there, or else one that loads it. */
	private functionAt(place: Place, onLoaded?: (code: Code) => void): Code {
		let code = this.codes[place.file]?.[place.index];
		const load = (): Code => {
			code = this.codeAt(place);
			onLoaded?.(code);
			return code;
		};
		return (
			code ??
			function (...args) {
				return (code ?? load()).apply(this, args);
			}
		);
	}

	private codeAt({ file, index }: Place): Code {
		return (this.codes[file] ?? this.waitFor(file))[index]!;
	}

	private waitFor(file: number): readonly Code[] {
		const { clock } = this.transport;
		const begun = clock();
		let codes = this.attempt(file);
		if (!codes) {
			const againAt = clock() + AGAIN_MS;
			// A worker can't sleep.
			while (clock() < againAt);
			codes = this.attempt(file);
		}
		this.blockedMs += clock() - begun;
		if (codes) return codes;
		this.failure = new Error("Couldn't load a part of the simulation. Check your connection and reload the page.");
		throw this.failure;
	}

	/** A host may also respond with a page of its own, such as a login form. */
	private attempt(file: number): readonly Code[] | undefined {
		try {
			this.transport.now(this.catalog.names[file]!);
		} catch {
			// Then it's still missing.
		}
		return this.codes[file];
	}
}

function put<T>(owner: object, name: string, value: T): T {
	Object.defineProperty(owner, name, { value, writable: true, configurable: true });
	return value;
}
