<!--
	@component Renders code that wraps at spaces but not at hyphens. Very long words can also wrap after `=` or other
	punctuation.
-->
<script lang="ts">
	let { text }: { text: string } = $props();
	const LONGEST_WORD = 26;
	const cutLong = (piece: RegExp) => (word: string) => (word.length > LONGEST_WORD ? word.match(piece)! : word);
	let pieces = $derived(
		text
			.split(/(\s+)/)
			.flatMap(cutLong(/.[^=]*=*/gs))
			.flatMap(cutLong(/.[^/.:=,(]*[/.:=,(]*/gs))
	);
</script>

{#each pieces as piece, i (i)}{#if /\S/.test(piece)}<span>{piece}</span>{:else}{piece}{/if}{/each}

<style>
	span {
		display: inline-block;
		max-width: 100%;
		text-indent: 0;
		vertical-align: top;
		overflow-wrap: anywhere;
	}
</style>
