import { requireMemory, WORD_SIZE } from '../../sim/limits/limits.ts';
import type { Value } from './values.ts';

const sizeOf = (key: string, value: Value): number =>
	WORD_SIZE +
	key.length +
	(typeof value === 'string' ? value.length : typeof value === 'object' ? value.text.length : 0);

/**
 * An awk array. Keys are iterated in the same order as in mawk's hash table: FNV-1a, 64 buckets, newest first. Source:
 * mawk hash.c.
 */
export class AwkArray {
	private readonly own = new Map<string, Value>();
	private size = 0;

	get elements(): ReadonlyMap<string, Value> {
		return this.own;
	}

	/** @throws LimitError if the array would exceed the memory limit. */
	set(key: string, value: Value): void {
		if (this.own.has(key)) this.size -= sizeOf(key, this.own.get(key));
		requireMemory((this.size += sizeOf(key, value)));
		this.own.set(key, value);
	}

	delete(key: string): void {
		if (this.own.has(key)) this.size -= sizeOf(key, this.own.get(key));
		this.own.delete(key);
	}

	clear(): void {
		this.own.clear();
		this.size = 0;
	}

	keys(): string[] {
		const lists = Array.from({ length: 64 }, (): string[] => []);
		for (const key of this.own.keys()) lists[fnv1a(key) & 63]!.push(key);
		return lists.flatMap((list) => list.reverse());
	}
}

function fnv1a(text: string): number {
	let hash = 0x811c9dc5;
	for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 16777619);
	return hash >>> 0;
}
