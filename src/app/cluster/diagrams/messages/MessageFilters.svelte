<!-- @component Controls that filter Raft messages by topic and by machine, and show or hide responses. -->
<script lang="ts">
	import { MESSAGE_TOPICS, type MessageFilter, type MessageTopic } from '../../../../core/view/raft/messages.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import type { Language } from '../../../../core/locale/languages.ts';
	import Message from '../glyphs/Message.svelte';

	interface Props {
		filter: MessageFilter;
		language: Language;
		machines: readonly string[];
		onchange: (filter: MessageFilter) => void;
	}

	let { filter, language, machines, onchange }: Props = $props();
	let texts = $derived(CLUSTER_TEXTS[language].messages);
	const KIND = { votes: 'V', entries: 'A', heartbeats: 'H', requests: 'C' } as const;

	function toggle(topic: MessageTopic): void {
		const topics = new Set(filter.topics);
		if (!topics.delete(topic)) topics.add(topic);
		onchange({ ...filter, topics });
	}
</script>

{#snippet glyph(kind: (typeof KIND)[MessageTopic], reply: '' | '+')}
	<svg width="20" height="20" viewBox="-10.5 -10.5 21 21" aria-hidden="true"><Message message={{ kind, reply }} /></svg>
{/snippet}

<div class="filters page-sized" role="group" aria-label={texts.show}>
	{#each MESSAGE_TOPICS as topic (topic)}
		<button aria-pressed={filter.topics.has(topic)} onclick={() => toggle(topic)}>
			{@render glyph(KIND[topic], '')}{texts.topics[topic]}
		</button>
	{/each}
	<button aria-pressed={filter.answers} onclick={() => onchange({ ...filter, answers: !filter.answers })}>
		{@render glyph('H', '+')}{texts.answers}
	</button>
	<select
		aria-label={texts.machine}
		value={filter.machine}
		onchange={(event) => onchange({ ...filter, machine: event.currentTarget.value })}
	>
		<option value="">{texts.allMachines}</option>
		{#each machines as machine (machine)}<option value={machine}>{machine}</option>{/each}
	</select>
</div>

<style>
	.filters {
		display: flex;
		flex: none;
		flex-wrap: wrap;
		gap: 0.25rem;
		padding: 0.375rem 0.75rem;
		border-bottom: 1px solid var(--line);
	}

	button,
	select {
		min-height: var(--hit);
		border: 1px solid var(--line);
		border-radius: 6px;
		background: var(--panel);
		font-size: 0.8125rem;
	}

	button {
		display: flex;
		align-items: center;
		gap: 0.375rem;
		padding: 0 0.625rem 0 0.375rem;
	}

	button:hover,
	select:hover {
		background: var(--hover);
	}

	/* Strike through inactive filters, so that their state isn't shown by colour alone. */
	[aria-pressed='false'] {
		color: var(--ink-2);
		text-decoration: line-through;
	}

	[aria-pressed='false'] svg {
		opacity: 0.45;
	}

	select {
		max-width: 100%;
		padding: 0 0.375rem;
	}
</style>
