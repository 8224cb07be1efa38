<!-- @component Lists the chain of events that made a simulated request fail. Clicking an event seeks to its time. -->
<script lang="ts">
	import { causeChain } from '../../../core/view/diagnosis/cause-chain.ts';
	import { explain } from '../../../languages/narration/explain.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { formatClock } from '../../ui/widgets/clock.ts';
	import MenuFrame from './MenuFrame.svelte';
	import type { MenuProps } from './menu-props.ts';

	/** Intermediate task states. They're left out of the list, because they don't help to explain a failure. */
	const STEPS: readonly string[] = ['pending', 'assigned', 'accepted', 'preparing', 'ready', 'starting'];

	let { session, mark, onclose }: Pick<MenuProps, 'session' | 'mark' | 'onclose'> = $props();
	const settings = useSettings();
	let title = $derived(settings.t.explanation.chainTitle);
	// svelte-ignore state_referenced_locally
	const [{ past }, seq] = [session.facts, Number(mark.getAttribute('data-seq'))];
	const links = causeChain(past.events, seq)
		.flatMap((link) => past.find(link) ?? [])
		.filter((event) => event.type !== 'task.state' || !STEPS.includes(event.task.state));
</script>

<MenuFrame {mark} label={title} {onclose}>
	<p class="title">{title}</p>
	{#if session.isCauseHidden}
		<button class="row" role="menuitem" tabindex="-1" onclick={() => onclose(true)}>
			{settings.t.explanation.veiled}
		</button>
	{/if}
	{#each session.isCauseHidden ? [] : links as event (event.seq)}
		<button
			class={['row', { last: event.seq === seq }]}
			role="menuitem"
			tabindex="-1"
			onclick={() => {
				void session.time.seekToEvent(event);
				onclose(true);
			}}
		>
			<time>{formatClock(event.t)}</time><span>{explain(event, settings.language)}</span>
		</button>
	{/each}
</MenuFrame>

<style>
	.title {
		padding: 0.375rem 0.625rem;
		font-weight: 600;
	}

	.row {
		align-items: baseline;
		padding-block: 0.25rem;
		line-height: 1.35;
		overflow-wrap: anywhere;
		text-align: left;
	}

	time {
		flex: none;
		font: 400 0.71875rem var(--mono);
	}

	.last span {
		font-weight: 600;
	}
</style>
