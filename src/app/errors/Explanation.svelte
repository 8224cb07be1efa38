<!--
	@component Shows an error's causes, the first command to try, and the fix. The caller decides how commands are
	rendered.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import type { ErrorEntry } from '../../core/lesson/errors/entry.ts';
	import type { LessonCommand } from '../../core/lesson/lesson-types.ts';
	import type { ErrorTexts } from '../../languages/en/errors.ts';
	import Coded from '../ui/widgets/Coded.svelte';

	interface Props {
		entry: ErrorEntry;
		words: ErrorTexts;
		heading: 'h3' | 'h4';
		/** Renders a command. `index` is its position in `[entry.first, ...example.fix, example.retry]`. */
		command: Snippet<[LessonCommand, index: number]>;
	}

	let { entry, words, heading, command }: Props = $props();
	let { text, example } = $derived(entry);
</script>

<div>
	<svelte:element this={heading} class="heading">{words.causes}</svelte:element>
	<ul>
		{#each text.causes as cause (cause)}<li><Coded text={cause} /></li>{/each}
	</ul>
	<svelte:element this={heading} class="heading">{words.first}</svelte:element>
	{@render command(entry.first, 0)}
	<p><Coded text={text.first} /></p>
	<svelte:element this={heading} class="heading">{words.fix}</svelte:element>
	<p><Coded text={text.fix} /></p>
	{#if example}
		<p class="aside">{words.inExample}</p>
		{#each example.fix as action, i (i)}
			{#if action.type === 'command'}{@render command(action, i + 1)}
			{:else if action.type === 'wait'}
				<p class="aside">{action.until ? words.wait : words.waitFor.replace('{seconds}', String(action.ms / 1000))}</p>
			{/if}
		{/each}
		{#if example.fix.length > 0}<p class="aside">{words.retry}</p>{/if}
		{@render command(example.retry, example.fix.length + 1)}
	{:else}
		<p class="aside">{words.notSimulated}</p>
	{/if}
</div>

<style>
	div {
		display: grid;
		grid-template-columns: minmax(0, 1fr);
		gap: 0.5rem;
	}

	.heading {
		margin: 0.75rem 0 0;
		font-size: 1em;
		font-weight: 650;
	}

	ul {
		padding-left: 1.25em;
		list-style: disc;
	}

	.aside {
		color: var(--ink-2);
		font-size: 0.9em;
	}
</style>
