<!--
	@component Renders plain text in which spans between backticks are formatted as code. The text is never interpreted
	as HTML.
-->
<script lang="ts">
	let { text }: { text: string } = $props();
</script>

{#each text.split('`') as part, i (i)}{#if i % 2 === 1}<code>{part}</code>{:else}{part}{/if}{/each}

<style>
	code {
		padding: 0.0625rem 0.25rem;
		border-radius: 4px;
		background: var(--sunk);
		font-size: 0.9em;
	}
</style>
