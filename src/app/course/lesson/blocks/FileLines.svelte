<!-- @component Lines of a file or of a diff. A long line goes on below its own beginning. -->
<script lang="ts">
	import type { ShownLine } from './shown-lines.ts';
	import CodeWords from '../../../ui/widgets/CodeWords.svelte';

	let { lines }: { lines: readonly ShownLine[] } = $props();
	const TAGS: Readonly<Record<string, string>> = { '+': 'ins', '-': 'del' };
</script>

<code translate="no">
	{#each lines as { mark, indent, text }, i (i)}
		<svelte:element this={TAGS[mark] ?? 'span'} class="line" style:--hang="{indent + (mark ? 4 : 2)}ch"
			>{#if mark}<span class="mark">{`${mark} `}</span>{/if}{' '.repeat(indent)}<CodeWords {text} /></svelte:element
		>
	{/each}
</code>

<style>
	code {
		display: block;
		padding: 0.375rem 0;
		font: 400 0.8125rem/1.5 var(--mono);
		overflow-wrap: anywhere;
	}

	.line {
		display: block;
		min-height: 1.5em;
		padding: 0 0.75rem 0 calc(0.75rem + var(--hang));
		text-decoration: none;
		text-indent: calc(-1 * var(--hang));
		white-space: pre-wrap;
	}

	.mark {
		font-weight: 600;
		user-select: none;
	}

	ins.line {
		background: color-mix(in srgb, var(--honey) 16%, transparent);
		font-weight: 500;
	}

	del.line {
		color: var(--ink-2);
	}
</style>
