<!-- @component The open goal or the step's state in the narrow layout's bar. It opens the list of goals. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import Icon from '../../../ui/icons/Icon.svelte';
	import ProgressCell from '../../../ui/icons/ProgressCell.svelte';

	interface Props {
		isFinished: boolean;
		/** The share of the goals that are reached, from 0 to 1. */
		share: number;
		isOpen: boolean;
		onclick: () => void;
		children: Snippet;
	}

	let { isFinished, share, isOpen, onclick, children }: Props = $props();
</script>

<button class={['goal-line', { finished: isFinished }]} aria-expanded={isOpen} aria-controls="goals" {onclick}>
	{#if isFinished}<Icon name="check" size={16} />{:else}<ProgressCell state="goal" {share} size={16} />{/if}
	<span>{@render children()}</span>
</button>

<style>
	button {
		display: flex;
		flex: 1;
		align-items: center;
		gap: 0.3125rem;
		min-width: 0;
		min-height: 2.75rem;
		padding-left: 0.4375rem;
		font-size: 0.75rem;
		line-height: 1.2;
		text-align: left;
	}

	button > :global(svg) {
		flex: none;
	}

	span {
		display: -webkit-box;
		overflow: hidden;
		overflow-wrap: anywhere;
		-webkit-box-orient: vertical;
		-webkit-line-clamp: 3;
		line-clamp: 3;
	}

	:global(#lesson) span :global(code) {
		line-height: 1;
	}

	.finished {
		color: var(--ok-ink);
		font-size: 0.875rem;
		font-weight: 600;
	}
</style>
