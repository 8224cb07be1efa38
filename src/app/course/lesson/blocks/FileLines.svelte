<!-- @component Displays lines of a file or diff. Long lines wrap with a hanging indent. -->
<script lang="ts">
	import type { ShownLine } from './shown-lines.ts';
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import CodeWords from '../../../ui/widgets/CodeWords.svelte';
	import { FILE_TEXTS } from './texts.ts';

	let { lines }: { lines: readonly ShownLine[] } = $props();
	const settings = useSettings();
	/** Changes have icons in a margin, because a minus sign would look like the dash of a YAML list. */
	const CHANGES: Readonly<Record<string, { tag: string; icon: 'add' | 'cross'; word: 'added' | 'removed' }>> = {
		'+': { tag: 'ins', icon: 'add', word: 'added' },
		'-': { tag: 'del', icon: 'cross', word: 'removed' }
	};
</script>

<code translate="no">
	{#each lines as { mark, indent, text }, i (i)}
		{const change = $derived(CHANGES[mark])}
		<svelte:element this={change?.tag ?? 'span'} class="line">
			{#if mark}
				<span class="mark" role={change && 'img'} aria-label={change && FILE_TEXTS[settings.language][change.word]}>
					{#if change}<Icon name={change.icon} size={11} />{:else}{mark}{/if}
				</span>
			{/if}
			<span class="text" style:--hang="{indent + 2}ch">{' '.repeat(indent)}<CodeWords {text} /></span>
		</svelte:element>
	{/each}
</code>

<style>
	code {
		display: block;
		padding: 0.375rem 0;
		font: 400 0.75rem/1.6 var(--mono);
		overflow-wrap: anywhere;
	}

	.line {
		display: flex;
		min-height: 1lh;
		text-decoration: none;
	}

	.text {
		flex: 1;
		min-width: 0;
		padding: 0 0.25rem 0 calc(0.5rem + var(--hang));
		text-indent: calc(-1 * var(--hang));
		white-space: pre-wrap;
	}

	.mark {
		display: grid;
		flex: none;
		grid-template-rows: 1lh;
		place-items: center;
		width: 1.25rem;
		border-right: 1px solid var(--line-2);
		user-select: none;
	}

	del .text :global(span) {
		text-decoration: line-through;
	}

	ins.line {
		background: color-mix(in srgb, var(--honey) 16%, transparent);
		font-weight: 500;
	}

	del.line {
		color: var(--ink-2);
	}
</style>
