<!-- @component Shows whether a row is graded, missing or needs a look. -->
<script lang="ts">
	import type { Status } from '../../../classroom/table/status.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useTexts } from '../texts.ts';

	let { status }: { status: Status } = $props();
	const texts = useTexts();
</script>

<span class={status}>
	{#if status !== 'missing'}<Icon name={status === 'graded' ? 'check' : 'question'} size={14} />{/if}
	{texts().marks.statuses[status]}
</span>

<style>
	span {
		display: inline-flex;
		align-items: center;
		gap: 0.375rem;
		padding: 0.0625rem 0.5rem;
		border-radius: 3px;
		font-size: 0.78125rem;
		font-weight: 600;
		white-space: nowrap;
	}

	.graded {
		padding-inline: 0;
	}

	.graded :global(svg) {
		color: var(--ok-ink);
	}

	.missing {
		border: 1px dashed var(--outline);
		color: var(--ink-2);
	}

	.look {
		background: var(--honey-soft);
	}
</style>
