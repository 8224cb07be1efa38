<!-- @component Who asks, at the left of the Ingress diagram: a box with a name; in a peek a dot. -->
<script lang="ts">
	import type { Words } from '../../languages/en/cluster.ts';
	import { textWidth, wrapName } from './layout/text.ts';
	import type { Box } from './layout/boxes.ts';

	interface Props {
		box: Box;
		name: string;
		peek: boolean;
		words: Words['ingress'];
	}

	let { box, name, peek, words }: Props = $props();
	/** Smaller where the whole name has room only so. */
	let size = $derived(textWidth(name, 13, 'mono') <= box.width - 6 ? 13 : 11);
	let lines = $derived(wrapName(name, box.width - 4, size));
	let height = $derived(Math.max(box.height, lines.length * 13 + 8));
	let middle = $derived(box.y + box.height / 2);
</script>

{#if peek}
	<circle class="client" cx={box.x + box.width / 2} cy={box.y + box.height / 2} r="7" />
	<text class="peek-client" x={box.x} y={box.y + box.height / 2 + 21}>{words.peekClient}</text>
{:else}
	<g class="client">
		<rect x={box.x} y={middle - height / 2} width={box.width} {height} rx="6" />
		{#each lines as line, i (i)}
			<text x={box.x + box.width / 2} y={middle + 4.5 + 13 * (i - (lines.length - 1) / 2)} style:font-size="{size}px"
				>{line}</text
			>
		{/each}
	</g>
{/if}

<style>
	text {
		fill: var(--ink-2);
		font: 500 12px/1 var(--sans);
		text-anchor: middle;
	}

	.client + .peek-client {
		fill: var(--ink-2);
		font: 500 11px/1 var(--sans);
		text-anchor: start;
	}

	.client rect,
	circle.client {
		fill: var(--panel);
		stroke: var(--ink);
		stroke-width: 1.5;
	}

	.client text {
		fill: var(--ink);
		font: 600 13px/1 var(--mono);
	}
</style>
