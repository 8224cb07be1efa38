<!-- @component Shows numbered lines of the stack file, either as an excerpt or as a diff. -->
<script lang="ts">
	import type { Row } from '../../../core/drill/output/excerpts.ts';
	import CodeWords from '../../ui/widgets/CodeWords.svelte';

	let { rows }: { rows: readonly Row[] } = $props();
	const TAGS = { ' ': 'span', '>': 'mark', '+': 'ins', '-': 'del' } as const;
</script>

<code translate="no">
	{#each rows as { sign, number, text }, i (i)}
		<svelte:element this={TAGS[sign]} class="line">
			<span class="number">{number}</span><span class="sign">{sign}</span><span
				class="text"
				style:--hang="{text.search(/\S|$/) + 2}ch"
			>
				<CodeWords {text} />
			</span>
		</svelte:element>
	{/each}
</code>

<style>
	code {
		display: block;
		padding: 0.25rem 0;
		border: 1px solid var(--line);
		border-radius: 6px;
		background: var(--term-bg);
		font: 400 0.78125rem/1.5 var(--mono);
	}

	.line {
		display: grid;
		grid-template-columns: 4ch 2ch minmax(0, 1fr);
		padding-right: 0.5rem;
		color: var(--ink-2);
		text-decoration: none;
	}

	.number,
	.sign {
		text-align: right;
		user-select: none;
	}

	.text {
		padding-left: var(--hang);
		text-indent: calc(-1 * var(--hang));
		white-space: pre-wrap;
	}

	mark.line {
		background: var(--honey-soft);
		color: var(--ink);
	}

	ins.line {
		background: var(--ok-soft);
		color: var(--ink);
	}

	del.line {
		background: var(--sunk);
	}
</style>
