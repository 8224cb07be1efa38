<!-- @component Sample output of a command, or a sample file. -->
<script lang="ts">
	import type { BlockOf } from '../../../../core/lesson/lesson-types.ts';
	import CodeLines from '../../../ui/widgets/CodeLines.svelte';

	let { block }: { block: BlockOf<'output'> } = $props();
	/** True if the text has aligned columns. Tables scroll horizontally instead of wrapping. */
	let isTable = $derived(/\S {2,}\S/.test(block.text));
</script>

<pre>{#if isTable}{block.text}{:else}<CodeLines text={block.text} />{/if}</pre>

<style>
	pre {
		padding: 0.625rem 0.75rem;
		border: 1px solid var(--line);
		border-radius: 6px;
		background: var(--term-bg);
		color: var(--ink-2);
		font-size: 0.75rem;
		line-height: 1.5;
		overflow-x: auto;
	}
</style>
