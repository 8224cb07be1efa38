<!-- @component The print version of prose, notes and sample output. -->
<script lang="ts">
	import type { BlockOf } from '../../../../../core/lesson/lesson-types.ts';

	let { block }: { block: BlockOf<'html' | 'note' | 'download' | 'turn' | 'output'> } = $props();
</script>

{#if block.type === 'output'}
	<pre>{block.text}</pre>
{:else}
	<div class={['prose', { note: block.type === 'note' }]}>{@html block.html}</div>
{/if}

<style>
	pre {
		padding-left: 8pt;
		color: var(--ink-2);
		white-space: pre-wrap;
	}

	.note {
		padding-left: 8pt;
		border-left: 2px solid var(--line-2);
		border-radius: 0;
		background: none;
		display: block;
	}
</style>
