import { migrated, STORAGE_VERSION } from './migrations.ts';
import { postKeys } from './post-keys.ts';

const PREFIX = 'swarmlab.';
/** Matches the keys that are stored per learner. Other keys, such as the language, are shared by all learners. */
const PERSONAL = /^(learner$|lesson$|live-unsent$|(votes|progress|practice|world|recording|desk|risk|attempts|seen)\.)/;
/**
 * Matches the key prefix of additional learners. The first learner's keys have no prefix, for backward compatibility.
 */
const OTHERS = /^of\.([^.]+)\./;
/** A learner ID under which nothing is ever stored. */
const GUEST = '(guest)';

/** The subset of localStorage that is used, so that tests can substitute it. */
export type StorageBackend = Pick<Storage, 'getItem' | 'setItem' | 'removeItem' | 'key' | 'length'>;

/**
 * Wraps localStorage with per-learner keys. If storage is blocked or full, values are held in memory until the page is
 * closed.
 */
export class PageStorage {
	/** Values that couldn't be written to storage. An undefined value marks a key as deleted. */
	private readonly memory = new Map<string, string | undefined>();
	/** What storage had under each name when it refused the value in memory. */
	private readonly outdated = new Map<string, string | undefined>();
	/** State that is shared with the views that `of` returns. */
	private readonly shared = { isFull: false, isGuest: false, listener: (): void => {} };

	/** The ID of the learner whose keys are used, or '' for the first learner. It doesn't change after startup. */
	private person = '';

	/** @param backend returns the underlying storage, or throws if the browser blocks it */
	constructor(private readonly backend: () => StorageBackend) {
		this.migrate();
		this.person = parseStored(this.read('current'), isText) ?? '';
	}

	get learner(): string {
		return this.person;
	}

	/** Selects the learner. Must be called before the page reads any per-learner data. */
	setLearner(learner: string): void {
		this.person = learner;
	}

	/** Hides every learner's data from this page, and keeps all its changes in memory. Call this before anything is read. */
	becomeGuest(): void {
		this.person = GUEST;
		this.shared.isGuest = true;
	}

	/** Returns a view of the same storage for another learner. */
	of(learner: string): PageStorage {
		return Object.assign(Object.create(PageStorage.prototype) as PageStorage, this, { person: learner });
	}

	/** Returns the IDs of all learners who have stored data. */
	learners(): string[] {
		return [...new Set(this.names().flatMap((name) => (PERSONAL.test(name) ? '' : (OTHERS.exec(name)?.[1] ?? []))))];
	}

	/** Strips the prefixes from a raw localStorage key. Returns undefined for keys of other learners or other apps. */
	keyOf(stored: string): string | undefined {
		return stored.startsWith(PREFIX) ? this.own(stored.slice(PREFIX.length)) : undefined;
	}

	/** The reason why some values are only in memory, or undefined if everything is stored. */
	get refusal(): 'full' | 'forbidden' | undefined {
		if (this.outdated.size === 0) return undefined;
		return this.shared.isFull ? 'full' : 'forbidden';
	}

	/** Returns the keys whose values are only in memory. */
	unsavedKeys(): string[] {
		return [...this.outdated.keys()].flatMap((name) => this.own(name) ?? []);
	}

	/** Sets the listener that is called when a write fails, and when such a value is stored or removed after all. */
	onUnsaved(listener: () => void): void {
		this.shared.listener = listener;
	}

	/** Tries again to store the values that are only in memory. Leaves out those that another tab has written since. */
	retry(): void {
		for (const [name, text] of [...this.outdated])
			if (this.stored(name) === text) this.put(name, this.memory.get(name)!);
	}

	read(key: string): string | undefined {
		const name = this.nameOf(key);
		return this.memory.has(name) ? this.memory.get(name) : this.stored(name);
	}

	/** Writes a value, and returns false if it could only be held in memory. */
	write(key: string, text: string): boolean {
		return this.put(this.nameOf(key), text);
	}

	remove(key: string): void {
		const name = this.nameOf(key);
		this.forget(name);
		if (this.shared.isGuest || !this.attempt((backend) => (backend.removeItem(PREFIX + name), true)))
			this.memory.set(name, undefined);
	}

	/** All keys that start with `start`. */
	keys(start: string): string[] {
		return this.names()
			.flatMap((name) => this.own(name) ?? [])
			.filter((key) => key.startsWith(start));
	}

	private stored(name: string): string | undefined {
		return this.attempt((backend) => backend.getItem(PREFIX + name)) ?? undefined;
	}

	private put(name: string, text: string): boolean {
		if (this.shared.isGuest) {
			this.memory.set(name, text);
			return true;
		}
		if (this.attempt((backend) => (backend.setItem(PREFIX + name, text), true))) {
			this.forget(name);
			return true;
		}
		if (this.maybeEvictPost()) return this.put(name, text);
		this.memory.set(name, text);
		this.outdated.set(name, this.stored(name));
		this.shared.listener();
		return false;
	}

	/** Removes a blog post's cluster from full storage, so that it never takes the place of a learner's work. */
	private maybeEvictPost(): boolean {
		const key = this.shared.isFull && this.attempt(postKeys)?.[0];
		return !!key && !!this.attempt((backend) => (backend.removeItem(key), true));
	}

	/** Drops a value from memory. */
	private forget(name: string): void {
		this.memory.delete(name);
		if (this.outdated.delete(name)) this.shared.listener();
	}

	/** Adds the learner's prefix to `key`, if it needs one. */
	private nameOf(key: string): string {
		return this.learner !== '' && PERSONAL.test(key) ? `of.${this.learner}.${key}` : key;
	}

	private own(name: string): string | undefined {
		const [start, learner = ''] = OTHERS.exec(name) ?? [''];
		const key = name.slice(start.length);
		return learner === this.learner || (start === '' && !PERSONAL.test(key)) ? key : undefined;
	}

	/** Returns the keys of all learners, including their learner prefixes. */
	private names(): string[] {
		const stored =
			this.attempt((backend) => Array.from({ length: backend.length }, (_, i) => backend.key(i) ?? '')) ?? [];
		const all = new Set(stored.flatMap((key) => (key.startsWith(PREFIX) ? [key.slice(PREFIX.length)] : [])));
		for (const [key, text] of this.memory) {
			if (text === undefined) all.delete(key);
			else all.add(key);
		}
		return [...all];
	}

	/** Upgrades data from older versions. Old keys are only removed once the new data has been written. */
	private migrate(): void {
		const old = new Map(this.keys('').map((key) => [key, this.read(key) ?? '']));
		const texts = migrated(old);
		if (texts === old) return;
		const changed = [...texts].filter(([key, text]) => old.get(key) !== text);
		const isStored = changed.map(([key, text]) => this.write(key, text)).every(Boolean);
		const gone = [...old.keys()].filter((key) => !texts.has(key));
		if (isStored) {
			for (const key of gone) this.remove(key);
			this.write('version', String(STORAGE_VERSION));
		} else {
			// The new data didn't fit. Hide the old keys without deleting them, so that the next visit can try again.
			for (const key of gone) this.memory.set(key, undefined);
		}
	}

	private attempt<T>(what: (backend: StorageBackend) => T): T | undefined {
		try {
			return what(this.backend());
		} catch (error) {
			// Match loosely, because older Firefox versions use a different name for QuotaExceededError.
			this.shared.isFull = /quota/i.test((error as Error).name);
			return undefined;
		}
	}
}

export const isText = (value: unknown): value is string => typeof value === 'string';

export const storage = new PageStorage(() => localStorage);

export function saveValue(key: string, value: unknown): void {
	storage.write(key, JSON.stringify(value));
}

/** Reads a JSON value from storage. Returns undefined if it's missing or if `accept` rejects it. */
export function loadValue<T>(key: string, accept: (value: unknown) => value is T): T | undefined {
	return parseStored(storage.read(key), accept);
}

export function parseStored<T>(text: string | undefined, accept: (value: unknown) => value is T): T | undefined {
	if (text === undefined) return undefined;
	try {
		const value: unknown = JSON.parse(text);
		return accept(value) ? value : undefined;
	} catch {
		return undefined;
	}
}
