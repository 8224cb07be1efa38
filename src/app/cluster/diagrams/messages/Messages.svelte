<!--
	@component Shows the Raft messages between managers as a sequence diagram or as text, below the filter controls.
-->
<script lang="ts">
	import { messagesText } from '../../../../languages/narration/messages-text.ts';
	import { ALL_MESSAGES, messagesView, type MessageFilter } from '../../../../core/view/raft/messages.ts';
	import type { DiagramProps } from '../diagram.ts';
	import { shapesOf } from '../shapes.ts';
	import TextView from '../frame/TextView.svelte';
	import MessageFilters from './MessageFilters.svelte';
	import MessagesDiagram from './MessagesDiagram.svelte';

	let { source, form, narrow, language, machines, onpick, onmenu }: DiagramProps = $props();
	let chosen = $state.raw<MessageFilter | undefined>();
	/** The text view hides heartbeats by default, because they'd fill most of the table. */
	const WITHOUT_HEARTBEATS: MessageFilter = {
		...ALL_MESSAGES,
		topics: new Set([...ALL_MESSAGES.topics].filter((topic) => topic !== 'heartbeats'))
	};
	let filter = $derived(chosen ?? (form === 'text' ? WITHOUT_HEARTBEATS : ALL_MESSAGES));
	let view = $derived(messagesView(source.cluster, shapesOf(machines), filter));
	let isSmall = $derived(form === 'low');
</script>

{#if isSmall}
	<MessagesDiagram {view} {language} size="peek" onfocus={onpick} {onmenu} />
{:else}
	<div class={['messages', { text: form === 'text' }]}>
		{#if view.machines.length > 0}
			<MessageFilters
				{filter}
				{language}
				machines={view.machines.map(({ name }) => name)}
				onchange={(filter) => (chosen = filter)}
			/>
		{/if}
		{#if form === 'text'}
			<TextView content={messagesText(view, language)} onfocus={onpick} />
		{:else}
			<MessagesDiagram {view} {language} size={narrow ? 'phone' : 'focus'} onfocus={onpick} {onmenu} />
		{/if}
	</div>
{/if}

<style>
	.messages {
		display: flex;
		flex-direction: column;
		max-height: 100%;
	}

	/* Allow the table to grow taller than the panel. */
	.text {
		max-height: none;
	}
</style>
