import { globalName, type Catalog } from './catalog.ts';

/** A function, or what makes a value. */
export type Code = (this: unknown, ...args: unknown[]) => unknown;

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
	/** By the number of a function or value. */
	private readonly codes: (Code | undefined)[] = [];
	private readonly fileOf: number[] = [];
	private readonly arrived = new Set<number>();

	constructor(
		readonly catalog: Catalog,
		private readonly transport: Transport
	) {
		catalog.counts.forEach(([functions, values], file) => {
			for (let index = 0; index < functions + values; index++) {
				const number = this.fileOf.push(file) - 1;
				if (index < functions) this.declareFunction(globalName(number), number);
				else this.declareValue(globalName(number), number);
			}
		});
	}

	/** @param gaps how many numbers are left out before each code */
	add(file: number, codes: readonly Code[], gaps: readonly number[]): void {
		this.arrived.add(file);
		let number = -1;
		codes.forEach((code, i) => (this.codes[(number += 1 + (gaps[i] ?? 0))] ??= code));
	}

	/** Gives a class those of its methods that are in other files. @param methods their numbers, by name */
	complete<Class extends { prototype: object }>(type: Class, methods: Readonly<Record<string, number>>): Class {
		for (const [name, number] of Object.entries(methods)) {
			const install = (method: Code): Code => put(type.prototype, name, method);
			install(this.functionAt(number, install));
		}
		return type;
	}

	/**
	 * Loads files in the background. Those that fail are tried again when they're needed.
	 * @returns undefined if all are there
	 */
	loadAhead(files: readonly number[]): Promise<unknown> | undefined {
		const missing = files.filter((file) => !this.has(file));
		if (missing.length === 0) return undefined;
		const load = async (file: number): Promise<unknown> => {
			await this.transport.soon(this.catalog.names[file]!).catch(() => {});
			// A browser that has stored the site gets empty extracts.
			return this.arrived.has(file) || this.loadAhead(this.sourcesOf(file) ?? []);
		};
		return Promise.all(missing.map(load));
	}

	private has(file: number): boolean {
		return this.arrived.has(file) || this.sourcesOf(file)?.every((source) => this.arrived.has(source)) === true;
	}

	private sourcesOf(file: number): readonly number[] | undefined {
		return this.catalog.sources[file - this.catalog.counts.length];
	}

	/** Once it has been read, a global never changes, so a function is always equal to itself. */
	private declareFunction(name: string, number: number): void {
		const get = (): Code => put(globalThis, name, this.functionAt(number));
		Object.defineProperty(globalThis, name, { get, configurable: true });
	}

	private declareValue(name: string, number: number): void {
		const get = (): unknown => {
			const make = this.codeAt(number);
			// A variable is undefined while its module is still running.
			put(globalThis, name, undefined);
			try {
				return put(globalThis, name, make());
			} catch (error) {
				this.declareValue(name, number);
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
	private functionAt(number: number, onLoaded?: (code: Code) => void): Code {
		let code = this.codes[number];
		const load = (): Code => {
			code = this.codeAt(number);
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

	private codeAt(number: number): Code {
		return this.codes[number] ?? this.waitFor(number);
	}

	private waitFor(number: number): Code {
		const { clock } = this.transport;
		const begun = clock();
		let code = this.attempt(number);
		if (!code) {
			const againAt = clock() + AGAIN_MS;
			// A worker can't sleep.
			while (clock() < againAt);
			code = this.attempt(number);
		}
		this.blockedMs += clock() - begun;
		if (code) return code;
		this.failure = new Error("Couldn't load a part of the simulation. Check your connection and reload the page.");
		throw this.failure;
	}

	/** A host may also respond with a page of its own, such as a login form. */
	private attempt(number: number): Code | undefined {
		try {
			this.transport.now(this.catalog.names[this.fileOf[number]!]!);
		} catch {
			// Then it's still missing.
		}
		return this.codes[number];
	}
}

function put<T>(owner: object, name: string, value: T): T {
	Object.defineProperty(owner, name, { value, writable: true, configurable: true });
	return value;
}
