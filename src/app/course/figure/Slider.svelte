<!-- @component A slider that displays its value. Changes are debounced during dragging. -->
<script lang="ts">
	import { onDestroy } from 'svelte';
	import type { ValueControl } from '../../../core/lesson/figure/figure.ts';

	let { dial, value, onchange }: { dial: ValueControl; value: number; onchange: (position: number) => void } = $props();
	const DEBOUNCE_MS = 120;
	let shown = $derived(value);
	let timer: ReturnType<typeof setTimeout> | undefined;

	function move(position: number): void {
		shown = position;
		clearTimeout(timer);
		timer = setTimeout(() => onchange(position), DEBOUNCE_MS);
	}

	onDestroy(() => clearTimeout(timer));
</script>

<input
	type="range"
	min="0"
	max={dial.positions.length - 1}
	value={shown}
	autocomplete="off"
	aria-label={dial.label}
	aria-valuetext={dial.positions[shown]!.label}
	oninput={({ currentTarget }) => move(currentTarget.valueAsNumber)}
	onchange={({ currentTarget }) => onchange(currentTarget.valueAsNumber)}
/>
<b aria-hidden="true">
	{#each dial.positions as { label }, at (at)}<span class={{ other: at !== shown }}>{label}</span>{/each}
</b>

<style>
	input {
		width: 8rem;
		height: var(--hit);
		margin: 0;
		accent-color: var(--solid);
		cursor: pointer;
	}

	b {
		display: grid;
		font-weight: 650;
	}

	span {
		grid-area: 1 / 1;
	}

	.other {
		visibility: hidden;
	}
</style>
