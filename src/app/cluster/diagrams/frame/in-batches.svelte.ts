import { afterFrame } from './after-frame.ts';
import { nextBatch, type Batch } from './batch.ts';
import { isInPanel } from './size.svelte.ts';

/** Lists with at most this many items are rendered at once, without batching. */
const MAX_UNBATCHED = 50;

/**
 * Spreads the updates of a long list over several frames, so that rendering doesn't delay keyboard input. Short lists
 * and printed diagrams are updated at once. Must be called during component initialisation.
 * @param limit the maximum number of items to add or change per frame
 * @param isSame a faster test than comparing everything, for whether an item needs no update
 */
export function inBatches<Item extends object>(
	wanted: () => ReadonlyMap<string, Item>,
	limit: number,
	isSame?: (a: Item, b: Item) => boolean
): { readonly current: ReadonlyMap<string, Item> } {
	const canWait = isInPanel();
	const all = $derived(wanted());
	let frames = $state(0);
	let left = limit;
	let last: Batch<Item> = { items: new Map(), changed: 0, next: undefined };
	let isScheduled = false;
	const batch = $derived.by(() => {
		void frames;
		last = nextBatch(last.items, all, canWait && all.size > MAX_UNBATCHED ? left : Infinity, last.next, isSame);
		left = Math.max(0, left - last.changed);
		return last;
	});
	function resume(): void {
		isScheduled = false;
		left = limit;
		if (last.next !== undefined) frames++;
	}
	$effect(() => {
		void batch;
		if (left === limit || isScheduled) return;
		isScheduled = true;
		afterFrame(resume);
	});
	return {
		get current() {
			return batch.items;
		}
	};
}
