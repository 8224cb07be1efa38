<!-- @component Draws the chips of a node's or a registry's images, and of who has a password. -->
<script lang="ts">
	import Labels from '../glyphs/Labels.svelte';
	import type { Box } from '../layout/boxes.ts';
	import { translate } from '../motion.ts';
	import type { Chip, RegistrySheet } from './image-rows.ts';

	interface Props {
		/** The machine that has the chips, or 'registry'. */
		owner: string;
		chips: readonly (Chip & Box)[];
		sheet?: RegistrySheet & Box;
	}

	let { owner, chips, sheet }: Props = $props();
	const KEY = 'M9.5 8.5a2.25 2.25 0 1 1-4.5 0 2.25 2.25 0 1 1 4.5 0H17v2.5M14 8.5v2';
	const ICONS: Readonly<Record<Chip['icon'], string>> = {
		image: 'M6 7l5-2.5L16 7l-5 2.5zM6 10l5 2.5 5-2.5',
		key: KEY,
		'no key': `${KEY}M7 14l8-11`
	};
</script>

<g transform={sheet && translate(sheet)} data-images={owner}>
	{#if sheet}
		<rect class="sheet" width={sheet.width} height={sheet.height} rx="6" />
		<Labels labels={sheet.labels} />
	{/if}
	{#each chips as { key, icon, label, labels, ...box } (key)}
		<g class="chip" transform={translate(box)} data-mark="image {key}" role="graphics-symbol" aria-label={label}>
			<rect width={box.width} height={box.height} rx="8.5" />
			<path class={{ bad: icon === 'no key' }} d={ICONS[icon]} />
			<Labels {labels} />
		</g>
	{/each}
</g>

<style>
	rect {
		fill: var(--sunk);
		stroke: var(--line-2);
	}

	.sheet {
		fill: var(--panel);
	}

	path {
		fill: none;
		stroke: var(--ink-2);
		stroke-width: 1.2;
		stroke-linecap: round;
		stroke-linejoin: round;
	}

	.bad {
		stroke: var(--bad-ink);
	}

	.chip {
		outline: none;
	}

	.chip:focus-visible > rect {
		stroke: var(--focus);
		stroke-width: 2;
	}
</style>
