<!-- @component Shows a Docker error message, with its variable parts in italics. -->
<script lang="ts">
	let { message }: { message: string } = $props();
</script>

<samp lang="en">
	{#each message.split(/(<[^>]+>)/) as piece, i (i)}{#if i % 2 === 1}<var>{piece}</var>{:else}{piece}{/if}{/each}
</samp>

<style>
	samp {
		display: block;
		margin-block: 0.5rem;
		padding: 0.5rem 0.75rem;
		border-left: 3px solid var(--bad);
		background: var(--bad-soft);
		color: var(--ink);
		font: 400 0.84375rem/1.5 var(--mono);
		overflow-wrap: anywhere;
	}

	var {
		color: var(--ink-2);
	}
</style>
