import type { StorageBackend } from '../../../src/app/storage/storage.ts';

/** An in-memory fake of the browser's storage, with a quota in characters. */
export class TestBox implements StorageBackend {
	readonly texts = new Map<string, string>();

	constructor(
		texts: Readonly<Record<string, string>> = {},
		public room = Infinity
	) {
		for (const [key, text] of Object.entries(texts)) this.texts.set(key, text);
	}

	get length(): number {
		return this.texts.size;
	}

	key(index: number): string | null {
		return [...this.texts.keys()][index] ?? null;
	}

	getItem(key: string): string | null {
		return this.texts.get(key) ?? null;
	}

	setItem(key: string, text: string): void {
		const others = [...this.texts].filter(([other]) => other !== key);
		const used = others.reduce((sum, [other, value]) => sum + other.length + value.length, 0);
		if (used + key.length + text.length > this.room) throw new DOMException('no room', 'QuotaExceededError');
		this.texts.set(key, text);
	}

	removeItem(key: string): void {
		this.texts.delete(key);
	}
}
