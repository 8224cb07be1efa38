<!-- @component Lists the errors in a custom figure. -->
<script lang="ts">
	import Coded from '../../ui/widgets/Coded.svelte';
	import type { FigureErrors } from './parse-custom-figure.ts';

	let { title, problems }: FigureErrors = $props();
</script>

<div role="alert">
	<strong>{title}</strong>
	{#each problems as { text, written }, i (i)}
		<p><Coded {text} /></p>
		{#if written}<pre>{written}</pre>{/if}
	{/each}
</div>

<style>
	div {
		display: grid;
		gap: 0.5rem;
		padding: 0.875rem;
		border: 1px solid var(--bad);
		border-radius: 8px;
		background: var(--panel);
		overflow-wrap: anywhere;
	}

	div:not(:first-child) {
		margin-top: 0.5rem;
	}

	p {
		white-space: pre-line;
	}

	strong {
		font-size: 0.9375rem;
	}

	pre {
		margin: 0;
		padding: 0.375rem 0.625rem;
		border-radius: 4px;
		background: var(--sunk);
		font-family: var(--mono);
		white-space: pre-wrap;
	}
</style>
