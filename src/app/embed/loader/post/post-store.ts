// Saves a post's or a series' state in the blog's own localStorage. The panel's frame may be on another origin, where
// browsers often block storage.
import { shortChecksum } from '../../../storage/checksum.ts';
import { POST_PREFIX, postKeys } from '../../../storage/post-keys.ts';

/**
 * Version of the stored format. Increase it whenever the format changes, and add a migration. Version 2 only adds optional
 * fields, which say whose entry it is. Version 3 adds interrupted runs, and where the hidden set-up ends. Entries of
 * earlier versions are valid as they are.
 */
const VERSION = 3;
/** Limits for all of a site's posts together. Browsers allow about five million characters per origin. */
const LIMITS = { entries: 20, characters: 1_000_000 };
/** An entry starts with a line that has its version, the time of the save, and the checksum of the JSON below. */
const HEADER = /^(\d+) (\d+) (\w+)\n/;

export class PostStore<Value> {
	readonly #key: string;
	/** The entry as this store last read or wrote it. */
	#seen: string | null = null;
	/** True if the browser blocks storage, or if the entry belongs to a newer Swarmlab. */
	isBlocked = false;

	constructor(name: string) {
		this.#key = POST_PREFIX + name;
	}

	/** What another tab has done to the entry since this store last read or wrote it. */
	get change(): 'saved' | 'removed' | undefined {
		const text = this.#text();
		return text === this.#seen ? undefined : text === null ? 'removed' : 'saved';
	}

	/** Returns undefined if nothing is saved, or if the entry is damaged. */
	read(): Value | undefined {
		const text = (this.#seen = this.#text()) ?? '';
		const [header = '', version, , checksum] = HEADER.exec(text) ?? [];
		const json = text.slice(header.length);
		if (Number(version) > VERSION) this.isBlocked = true;
		return Number(version) <= VERSION && checksum === shortChecksum(json) ? (JSON.parse(json) as Value) : undefined;
	}

	/** Returns false if the value wasn't saved. Never overwrites another tab's work that this store hasn't read. */
	write(value: Value): boolean {
		const json = JSON.stringify(value);
		const text = `${VERSION} ${Date.now()} ${shortChecksum(json)}\n${json}`;
		if (this.isBlocked || this.change === 'saved' || text.length > LIMITS.characters) return false;
		try {
			localStorage.setItem(this.#key, text);
		} catch {
			return false;
		}
		this.#seen = text;
		this.#evict(text.length);
		return true;
	}

	remove(): void {
		if (this.isBlocked) return;
		localStorage.removeItem(this.#key);
		this.#seen = null;
	}

	/** Removes the least recently used posts that exceed the limits. */
	#evict(ownLength: number): void {
		const others = postKeys(localStorage)
			.filter((key) => key !== this.#key)
			.map((key) => {
				const text = localStorage.getItem(key) ?? '';
				return { key, length: text.length, at: Number(HEADER.exec(text)?.[2] ?? 0) };
			});
		let total = ownLength;
		for (const [i, { key, length }] of others.sort((a, b) => b.at - a.at).entries()) {
			total += length;
			if (i + 1 >= LIMITS.entries || total > LIMITS.characters) localStorage.removeItem(key);
		}
	}

	#text(): string | null {
		try {
			return localStorage.getItem(this.#key);
		} catch {
			this.isBlocked = true;
			return null;
		}
	}
}
