import { afterFrame } from './after-frame.ts';
import { nextPortion, type Portion } from './portion.ts';
import { hasPlace } from './size.svelte.ts';

/** A list of so many items is short. */
const SHORT = 50;

/**
 * For hundreds of marks or rows: drawing them all at once would hold up the keys, so they follow what's wanted within a few
 * frames. Short lists and paper are never behind. Call it while a component is being made.
 * @param most items that are made or changed between two frames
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
