<!-- @component Who asks, at the left of the Ingress diagram: a box with a name; in a peek a dot. -->
<script lang="ts">
	import type { Words } from '../../languages/en/cluster.ts';
	import { fit, textWidth } from './layout/text.ts';
	import type { Box } from './layout/raft-places.ts';

	interface Props {
		box: Box;
		name: string;
		peek: boolean;
		words: Words['ingress'];
	}

	let { box, name, peek, words }: Props = $props();
	/** Smaller where the whole name has room only so. */
	let size = $derived(textWidth(name, 13, 'mono') <= box.width - 6 ? 13 : 11.5);
</script>

{#if peek}
	<circle class="client" cx={box.x + box.width / 2} cy={box.y + box.height / 2} r="7" />
	<text class="peek-client" x={box.x} y={box.y + box.height / 2 + 21}>{words.peekClient}</text>
{:else}
	<g class="client">
		<rect x={box.x} y={box.y} width={box.width} height={box.height} rx="6" />
		<text x={box.x + box.width / 2} y={box.y + box.height / 2 + 4.5} style:font-size="{size}px"
			>{fit(name, box.width - 6, size, 'mono')}</text
		>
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
