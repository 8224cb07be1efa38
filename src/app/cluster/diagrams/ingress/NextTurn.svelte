<!-- @component A dotted line from a port to the task that gets its next connection. -->
<script lang="ts">
	import Labels from '../glyphs/Labels.svelte';
	import { labelAt, widthIn } from '../layout/labels.ts';
	import { curved } from '../layout/paths.ts';
	import { STRONG, type PlacedStop } from './columns.ts';

	let { port, task, wordings }: { port: PlacedStop; task: PlacedStop; wordings: string[] } = $props();
	let from = $derived({ x: port.x + port.width, y: port.y + port.height / 2 });
	let to = $derived({ x: task.x - 1, y: task.y + task.height / 2 });
	let text = $derived(wordings.find((one) => widthIn(one, STRONG) + 12 < to.x - from.x) ?? wordings.at(-1)!);
	let label = $derived(labelAt(text, to.x - 4 - widthIn(text, STRONG), to.y + (to.y < from.y ? -9 : 9), STRONG));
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
