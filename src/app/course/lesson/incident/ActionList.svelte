<!-- @component A list of commands, faults and file edits. -->
<script lang="ts" generics="Row extends ActionRow">
	import type { Snippet } from 'svelte';
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import type { ActionRow } from './debrief-data.ts';
	import { incidentTexts } from './texts.ts';

	let { rows, after }: { rows: readonly Row[]; /** Follows each row's text. */ after?: Snippet<[Row]> } = $props();
	const settings = useSettings();
	let t = $derived(incidentTexts(settings));
</script>

<ol>
	{#each rows as row, i (i)}
		{const { machine, line, file, diff = [], code } = $derived(row)}
		<li>
			{#if machine}<span class="machine">{machine}{file ? ':' : '$'}</span>{/if}
			{file ? t.edit(file) : line}
			{#if code}<span class="code">({t.exit(code)})</span>{/if}
			{@render after?.(row)}
			{#each diff as change, j (j)}<span class="change">{change}</span>{/each}
		</li>
	{/each}
</ol>

<style>
	ol {
		display: grid;
		align-content: start;
		gap: 0.375rem;
		padding: 0.5rem 0.625rem;
		border-radius: 4px;
		background: var(--sunk);
		font: 400 0.75rem/1.4 var(--mono);
		overflow-wrap: anywhere;
	}

	.machine,
	.change {
		color: var(--ink-2);
	}

	.change {
		display: block;
		padding-left: 1ch;
	}

	.code {
		color: var(--bad-ink);
	}
</style>
