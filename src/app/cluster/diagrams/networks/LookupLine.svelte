<!-- @component Draws a lookup from its name to its answer, and from a virtual IP on to the tasks behind it. -->
<script lang="ts">
	import type { Language } from '../../../../core/locale/languages.ts';
	import type { Lookup } from '../../../../core/view/networks.ts';
	import { ageOf } from '../../../../languages/narration/age.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';

	let { lookup, now, language }: { lookup: Lookup; now: number; language: Language } = $props();
	const MAX_SHOWN = 6;
	let texts = $derived(CLUSTER_TEXTS[language].networks);
	let second = $derived(Math.floor(now / 1000));
	let age = $derived(ageOf(second * 1000 - lookup.t, language));
	let more = $derived(lookup.containers.length - MAX_SHOWN);
</script>

<!-- The diagram's description says the same to screen readers. -->
<p aria-hidden="true" data-lookup={lookup.name}>
	<span>{texts.found}{age ? ` · ${age}` : ''}</span>
	<strong>{lookup.name}</strong> →
	{#each lookup.addresses.slice(0, MAX_SHOWN) as address (address)}<code>{address}</code>{/each}
	{#if lookup.service}
		<span>{texts.vip}</span>
		{#if lookup.containers.length > 0}→{/if}
		{#each lookup.containers.slice(0, MAX_SHOWN) as { id, name } (id)}<strong>{name}</strong>{/each}
	{/if}
	{#if more > 0}<span>{texts.moreTasks(more)}</span>{/if}
</p>

<style>
	p {
		display: flex;
		flex-wrap: wrap;
		align-items: baseline;
		gap: 0.125rem 0.5rem;
		margin-bottom: 0.375rem;
	}

	span {
		color: var(--ink-2);
	}

	strong,
	code {
		font: 600 0.875rem/1.5 var(--mono);
		overflow-wrap: anywhere;
	}

	code {
		padding: 0 0.375rem;
		border: 1px solid var(--honey-ink);
		border-radius: 4px;
		background: var(--honey-soft);
		color: var(--ink);
	}
</style>
