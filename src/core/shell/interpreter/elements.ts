import { WORD_SIZE } from '../../sim/limits/limits.ts';

/** The elements of a bash indexed array, which can be sparse. Iteration is in index order. */
export class Elements {
	/** One more than the highest index. */
	end = 0;
	/** Estimated memory use of the elements, in bytes. */
	memory = 0;
	private byIndex = new Map<number, string>();
	private isSorted = true;

	constructor(entries: Iterable<readonly [number, string]> = []) {
		for (const [index, value] of entries) this.set(index, value);
	}

	get(index: number): string | undefined {
		return this.byIndex.get(index);
	}

	set(index: number, value: string): void {
		const before = this.byIndex.get(index);
		if (before === undefined && index < this.end) this.isSorted = false;
		this.memory += value.length + (before === undefined ? WORD_SIZE : -before.length);
		this.end = Math.max(this.end, index + 1);
		this.byIndex.set(index, value);
	}

	delete(index: number): void {
		const before = this.byIndex.get(index);
		if (before === undefined) return;
		this.memory -= before.length + WORD_SIZE;
		this.byIndex.delete(index);
		if (index !== this.end - 1) return;
		this.end = this.byIndex.has(index - 1) ? index : ([...this.keys()].at(-1) ?? -1) + 1;
	}

	keys(): Iterable<number> {
		return this.sorted().keys();
	}

	values(): Iterable<string> {
		return this.sorted().values();
	}

	[Symbol.iterator](): Iterator<[number, string]> {
		return this.sorted().entries();
	}

	private sorted(): Map<number, string> {
		if (!this.isSorted) this.byIndex = new Map([...this.byIndex].sort(([a], [b]) => a - b));
		this.isSorted = true;
		return this.byIndex;
	}
}
