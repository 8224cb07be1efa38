<!-- @component Shows one cause of an error: a link to its own entry, or its checks, advice and risks. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import type { ErrorCase } from '../../core/lesson/errors/entry.ts';
	import type { LessonCommand } from '../../core/lesson/lesson-types.ts';
	import type { ErrorTexts } from '../../languages/en/errors.ts';
	import Coded from '../ui/widgets/Coded.svelte';

	interface Props {
		errorCase: ErrorCase;
		uncopyable: readonly string[];
		words: ErrorTexts;
		/** The address of the page with all entries, or '' on that page itself. */
		page: string;
		isOpen: boolean;
		command: Snippet<[LessonCommand]>;
		/** Renders the link to a lesson's step, such as `deep-dive-backup/force`. */
		lesson: Snippet<[string]>;
	}

	let { errorCase, uncopyable, words, page, isOpen, command, lesson }: Props = $props();
	let { text, see, checks, copy, advice, warning, guide, lesson: step, isExample } = $derived(errorCase);

	const COPY = 'cp -a swarm /root/swarm-copy';
	const BACKUP_GUIDE = 'https://docs.docker.com/engine/swarm/admin_guide/#back-up-the-swarm';
</script>

{#if see}
	<p class="case"><Coded {text} {uncopyable} /> <a href="{page}#{see.id}">{see.title}</a></p>
{:else}
	<details class="case" open={isOpen}>
		<summary><Coded {text} {uncopyable} /></summary>
		{#if isExample}<p class="aside">{words.exampleCase}</p>{/if}
		{#if checks.length > 0}
			<p class="aside">{words.checks}</p>
			<ol>
				{#each checks as check, i (i)}
					<li>
						<p><Coded text={check.text} {uncopyable} /></p>
						{@render command(check.command)}
						<p><Coded text={words.shows.replace('{words}', check.shows)} /></p>
					</li>
				{/each}
			</ol>
		{/if}
		{#if copy}
			<p>
				<Coded text={words.copy.how.replace('{command}', COPY)} uncopyable={[COPY]} />
				{words.copy[copy]}
				<a href={BACKUP_GUIDE} target={page ? '_blank' : undefined} rel="noreferrer">{words.copy.guide}</a>
			</p>
		{/if}
		{#if advice}<p><Coded text={advice} {uncopyable} /></p>{/if}
		{#if warning}<p class="warning"><b>{words.warning}</b> <Coded text={warning} {uncopyable} /></p>{/if}
		{#if step}
			<p class="links">
				{#if guide}<a href={guide} target={page ? '_blank' : undefined} rel="noreferrer">{words.guide}</a>{/if}
				{@render lesson(step)}
			</p>
		{/if}
	</details>
{/if}

<style>
	.case {
		padding: 0.5rem 0.75rem;
		border: 1px solid var(--line);
		border-radius: 6px;
	}

	summary {
		cursor: pointer;
	}

	[open] > summary,
	b {
		font-weight: 650;
	}

	details > p {
		margin-top: 0.5rem;
	}

	.links {
		display: flex;
		flex-wrap: wrap;
		gap: 0.25rem 1.25rem;
	}

	.aside {
		color: var(--ink-2);
		font-size: 0.9em;
	}

	ol {
		padding-left: 1.5em;
		list-style: decimal;
	}

	li {
		margin-block: 0.75rem 0.25rem;
	}

	li > :global(* + *) {
		margin-top: 0.375rem;
	}

	.warning {
		padding: 0.375rem 0.625rem;
		border-left: 3px solid var(--bad);
		background: var(--bad-soft);
	}
</style>
