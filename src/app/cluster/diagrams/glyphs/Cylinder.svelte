<!--
	@component The icon of a volume: filled if the volume has data, and hollow otherwise. It's 14 × 16 px and centred on
	the origin.
-->
<script lang="ts">
	import type { VolumeMark } from '../../../../core/view/replicas/volumes.ts';
	import { serviceStyle } from './service-style.ts';

	let { volume }: { volume: Pick<VolumeMark, 'hasData' | 'order'> } = $props();
	let fill = $derived(volume.order === undefined ? 'var(--d6)' : serviceStyle(volume.order).fill);
</script>

<path d="M-6-4.6v9.2a6 2.6 0 0 0 12 0v-9.2z" style:fill={volume.hasData ? fill : undefined} />
{#if volume.hasData}<path class="layer" d="M-6 0a6 2.6 0 0 0 12 0" />{/if}
<ellipse cy="-4.6" rx="6" ry="2.6" />

<style>
	path,
	ellipse {
		fill: var(--panel);
		stroke: var(--outline);
		stroke-width: 1.2;
	}

	.layer {
		fill: none;
		stroke-width: 1;
	}
</style>
