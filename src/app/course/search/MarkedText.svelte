<!-- @component Renders text with its search matches highlighted. -->
<script lang="ts">
	import type { Marked } from './search.ts';

	let { parts }: { parts: Marked } = $props();
</script>

{#each parts as { text, match }, i (i)}{#if match}<mark>{text}</mark>{:else}{text}{/if}{/each}

<style>
	mark {
		background: var(--honey-soft);
		color: var(--ink);
	}
</style>
