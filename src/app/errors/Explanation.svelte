<!--
	@component Shows an error's causes, the first command to try, and the fix. The caller decides how commands,
	file changes and links to lessons are rendered.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import type { ErrorEntry } from '../../core/lesson/errors/entry.ts';
	import type { LessonCommand } from '../../core/lesson/lesson-types.ts';
	import type { FileChange } from '../../core/lesson/files/change.ts';
	import type { ErrorTexts } from '../../languages/en/errors.ts';
	import Coded from '../ui/widgets/Coded.svelte';
	import Case from './Case.svelte';
	import Caution from './Caution.svelte';
	import Repair from './Repair.svelte';

	interface Props {
		entry: ErrorEntry;
		words: ErrorTexts;
		heading: 'h3' | 'h4';
		/** Beside an example cluster, the address of the page with all entries. The example's case then starts open. */
		page?: string;
		command: Snippet<[LessonCommand]>;
		change: Snippet<[FileChange]>;
		lesson: Snippet<[string]>;
	}

	let { entry, words, heading, page = '', command, change, lesson }: Props = $props();
	let { text, example, cases, uncopyable } = $derived(entry);
	/** If several cases have advice, they start closed, so that the reader has to choose one before reading it. */
	let hasOneWay = $derived(cases.filter(({ see }) => !see).length === 1);
	/** A repair that deletes data is only shown beside the cluster that it's meant for. */
	let isRepairShown = $derived(page !== '' || !cases.some((one) => one.isExample && one.lesson));
</script>

<div>
	<svelte:element this={heading} class="heading">{words.causes}</svelte:element>
	<ul>
		{#each text.causes as cause (cause)}<li><Coded text={cause} {uncopyable} /></li>{/each}
	</ul>
	<svelte:element this={heading} class="heading">{words.first}</svelte:element>
	{@render command(entry.first)}
	<p><Coded text={text.first} {uncopyable} /></p>
	<svelte:element this={heading} class="heading">{words.fix}</svelte:element>
	<p><Coded text={text.fix} {uncopyable} /></p>
	{#if example}
		<Caution commands={[...example.fix.filter((action) => action.type === 'command'), example.retry]} {words} />
	{:else}
		<p class="aside">{words.notSimulated}</p>
	{/if}
	{#if cases.length > 0}
		<svelte:element this={heading} class="heading">{words.cases}</svelte:element>
		{#each cases as errorCase, i (i)}
			{const isOpen = $derived(hasOneWay || (page !== '' && errorCase.isExample))}
			<Case {errorCase} {uncopyable} {words} {page} {isOpen} {command} {lesson} />
		{/each}
	{/if}
	{#if example}
		<div class="repair">
			<svelte:element this={heading} class="heading">{words.repair}</svelte:element>
			{#if isRepairShown}<Repair {example} {words} {command} {change} />
			{:else}<p class="aside">{words.onlyInExample}</p>{/if}
		</div>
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

	.repair {
		margin-top: 0.75rem;
		padding: 0 0.75rem 0.75rem;
		border: 1px dashed var(--line-2);
		border-radius: 6px;
	}

	/* Safari needs the prefix, and errors.html gets these styles as they're written. */
	div :global(.uncopyable),
	div :global(.uncopyable code) {
		-webkit-user-select: none;
		user-select: none;
	}

	/* Paper and PDF files have no simulation, and can't prevent copying. */
	@media print {
		.repair {
			display: none;
		}
	}
</style>
