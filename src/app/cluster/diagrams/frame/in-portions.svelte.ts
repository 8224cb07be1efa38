import { afterFrame } from './after-frame.ts';
import { nextPortion, type Portion } from './portion.ts';
import { hasPlace } from './size.svelte.ts';

/** Lists with at most this many items are rendered at once, without batching. */
const SHORT = 50;

/**
 * Spreads the updates of a long list over several frames, so that rendering doesn't delay keyboard input. Short lists
 * and printed diagrams are updated at once. Must be called during component initialisation.
 * @param limit the maximum number of items to add or change per frame
 */
export function inPortions<Item extends object>(
	wanted: () => ReadonlyMap<string, Item>,
	most: number
): { readonly current: ReadonlyMap<string, Item> } {
	const canWait = hasPlace();
	const all = $derived(wanted());
	let frames = $state(0);
	let left = most;
	let last: Portion<Item> = { items: new Map(), changed: 0, next: undefined };
	let isAsked = false;
	const portion = $derived.by(() => {
		void frames;
		last = nextPortion(last.items, all, canWait && all.size > SHORT ? left : Infinity, last.next);
		left = Math.max(0, left - last.changed);
		return last;
	});
	function goOn(): void {
		isAsked = false;
		left = most;
		if (last.next !== undefined) frames++;
	}
	$effect(() => {
		void portion;
		if (left === most || isAsked) return;
		isAsked = true;
		afterFrame(goOn);
	});
	return {
		get current() {
			return portion.items;
		}
	};
}
