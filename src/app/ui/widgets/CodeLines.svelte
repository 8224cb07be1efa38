<!-- @component Lines of code. If there are several, the rest of a long one is indented, so that it doesn't look like the next. -->
<script lang="ts">
	import CodeWords from './CodeWords.svelte';

	let { text }: { text: string } = $props();
</script>

{#if text.includes('\n')}
	{#each text.match(/[^\n]*\n|[^\n]+/g) as line, i (i)}
		<span style:--hang="{Math.min(12, line.search(/[^ ]|$/)) + 3}ch"><CodeWords text={line} /></span>
	{/each}
{:else}<CodeWords {text} />{/if}

<style>
	span {
		display: block;
		padding-left: var(--hang);
		text-indent: calc(-1 * var(--hang));
		white-space: pre-wrap;
	}
</style>
