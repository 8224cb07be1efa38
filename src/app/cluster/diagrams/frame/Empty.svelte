<!-- @component The placeholder for a diagram that has nothing to draw yet. It can suggest a command to run. -->
<script lang="ts">
	let {
		title,
		text,
		command,
		peek = false
	}: { title: string; text: string; command?: string; peek?: boolean } = $props();
</script>

<p class="empty page-sized" class:peek>
	<strong>{title}</strong>
	{#if !peek}<span
			>{#if command}<code>{command}</code>{' '}{/if}{text}</span
		>{/if}
</p>

<style>
	.empty {
		padding: 0.875rem 1rem;
		color: var(--ink-2);
		line-height: 1.5;
	}

	.peek {
		padding: 0.5rem 0.75rem;
	}

	strong {
		margin-right: 0.375rem;
		color: var(--ink);
		font-weight: 600;
	}

	code {
		font-size: 0.78125rem;
		font-weight: 600;
		color: var(--ink);
	}
</style>
