<!-- @component A dotted line from a port to the task that gets its next connection. -->
<script lang="ts">
	import Labels from '../glyphs/Labels.svelte';
	import { labelAt, widthIn } from '../layout/labels.ts';
	import { curved } from '../layout/paths.ts';
	import { rowOf } from '../rows/frame.ts';
	import { LINE, STRONG, type PlacedStop } from './columns.ts';
	import type { IngressLayout } from './ingress-layout.ts';

	interface Props {
		port: PlacedStop;
		task: PlacedStop;
		layout: Pick<IngressLayout, 'frame' | 'stops'>;
		wordings: string[];
	}

	let { port, task, layout, wordings }: Props = $props();
	let from = $derived({ x: port.x + port.width, y: port.y + port.height / 2 });
	let to = $derived({ x: task.x - 1, y: task.y + task.height / 2 });
	// The words stand above or below the task if there's room, because other lines cross the gap before it.
	let label = $derived.by(() => {
		const row = rowOf(layout.frame, task.stop.machine)!;
		const isFree = (top: number): boolean =>
			top > row.y &&
			top + LINE < row.y + row.height &&
			!layout.stops.some(({ x, y, height }) => x === task.x && y < top + LINE && y + height > top);
		const top = [task.y - LINE - 2, task.y + task.height + 2].find(isFree);
		const room = top === undefined ? to.x - from.x - 12 : task.width;
		const text = wordings.find((one) => widthIn(one, STRONG) < room) ?? wordings.at(-1)!;
		return top === undefined
			? labelAt(text, to.x - 4 - widthIn(text, STRONG), to.y + (to.y < from.y ? -9 : 9), STRONG)
			: labelAt(text, task.x, top + LINE / 2, STRONG);
	});
</script>

<g data-next={task.stop.name}>
	<path d={curved([from, { ...from, x: from.x + 2 }, { ...to, x: to.x - 6 }, to])} />
	{#if label.x > from.x}<Labels labels={[{ ...label, ground: 'halo' }]} />{/if}
</g>

<style>
	path {
		fill: none;
		stroke: var(--ink);
		stroke-width: 2;
		stroke-dasharray: 0.1 4.5;
		stroke-linecap: round;
	}
</style>
