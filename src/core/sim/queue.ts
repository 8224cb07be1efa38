import type { Journey } from './net/journey.ts';
import type { Scope } from './scope.ts';

export class QueueItem {
	/** The next item in the queue's list of immediately due items. */
	next: QueueItem | undefined;

	constructor(
		readonly at: number,
		/** True if the item runs after all ordinary items of the same millisecond. */
		readonly runsLast: boolean,
		readonly seq: number,
		private run: (() => void) | undefined,
		private readonly scope: Scope | undefined,
		readonly cause: number,
		readonly journey: Journey | undefined
	) {}

	get isCancelled(): boolean {
		return this.run === undefined || this.scope?.isEnded === true;
	}

	cancel(): void {
		this.run = undefined;
	}

	fire(): void {
		// Call `fire` again after the thaw instead of passing `run`, because the item may be cancelled in the meantime.
		if (this.scope?.isFrozen) return this.scope.whenThawed(() => this.fire());
		const { run } = this;
		this.run = undefined;
		run?.();
	}
}

/** The minimum heap size at which cancelled items are swept out. */
const SWEEP_MIN = 64;

/**
 * A priority queue of scheduled callbacks, ordered by time and then by insertion. About half of all items are due
 * immediately, so those use a linked list instead of the heap.
 */
export class EventQueue {
	private heap: QueueItem[] = [];
	private sweepAt = SWEEP_MIN;
	private head: QueueItem | undefined;
	private tail: QueueItem | undefined;

	add(item: QueueItem, now: number): void {
		if (item.at === now && !item.runsLast) {
			if (this.tail) this.tail.next = item;
			else this.head = item;
			this.tail = item;
			return;
		}
		if (this.heap.length >= this.sweepAt) this.sweep();
		this.push(item);
	}

	/** Returns the earliest item that hasn't been cancelled. */
	first(): QueueItem | undefined {
		for (;;) {
			const { head, heap } = this;
			const item = heap.length === 0 || (head && before(head, heap[0]!)) ? head : heap[0];
			if (!item?.isCancelled) return item;
			this.remove(item);
		}
	}

	/** Removes the earliest item. `item` must be the latest result of `first`. */
	remove(item: QueueItem): void {
		if (item !== this.head) return this.pop();
		this.head = item.next;
		item.next = undefined;
		if (!this.head) this.tail = undefined;
	}

	/** Drops cancelled items from the heap. Most timeouts are cancelled long before they are due. */
	private sweep(): void {
		const items = this.heap;
		this.heap = [];
		for (const item of items) if (!item.isCancelled) this.push(item);
		this.sweepAt = SWEEP_MIN + 2 * this.heap.length;
	}

	private push(item: QueueItem): void {
		const heap = this.heap;
		let i = heap.push(item) - 1;
		while (i > 0) {
			const parent = (i - 1) >> 1;
			if (before(heap[parent]!, item)) break;
			heap[i] = heap[parent]!;
			i = parent;
		}
		heap[i] = item;
	}

	private pop(): void {
		const heap = this.heap;
		const last = heap.pop()!;
		const length = heap.length;
		if (length > 0) {
			let i = 0;
			for (;;) {
				let child = 2 * i + 1;
				if (child >= length) break;
				if (child + 1 < length && before(heap[child + 1]!, heap[child]!)) child++;
				if (before(last, heap[child]!)) break;
				heap[i] = heap[child]!;
				i = child;
			}
			heap[i] = last;
		}
	}
}

function before(a: QueueItem, b: QueueItem): boolean {
	if (a.at !== b.at) return a.at < b.at;
	if (a.runsLast !== b.runsLast) return b.runsLast;
	return a.seq < b.seq;
}
