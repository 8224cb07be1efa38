<!-- @component Draws each machine's disk. A key means that it can be read, and a padlock that it can't. -->
<script lang="ts">
	import Labels from '../glyphs/Labels.svelte';
	import { translate } from '../motion.ts';
	import type { PlacedDisk } from './disks-layout.ts';

	let { disks }: { disks: readonly PlacedDisk[] } = $props();

	const SIGNS = {
		open: 'M-1 0a3 3 0 1 1-6 0 3 3 0 0 1 6 0H7v3M4 0v2',
		locked: 'M-5-1H5v7H-5zM-3-1v-2a3 3 0 0 1 6 0v2',
		worker: 'M-4 0h8'
	};
</script>

{#each disks as { disk, x, y, width, height, labels } (disk.machine)}
	<g class={disk.kind} data-disk={disk.kind} aria-hidden="true">
		<rect {x} {y} {width} {height} rx="4" />
		<path d={SIGNS[disk.kind]} transform={translate({ x: x + 13, y: y + height / 2 })} />
		<Labels {labels} />
	</g>
{/each}

<style>
	g {
		pointer-events: none;
	}

	rect {
		fill: var(--sunk);
		stroke: var(--ink-2);
	}

	.worker rect {
		fill: none;
		stroke: var(--line-2);
	}

	.locked rect {
		stroke: var(--ink);
		stroke-width: 2;
	}

	path {
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.5;
		stroke-linecap: round;
		stroke-linejoin: round;
	}
</style>
