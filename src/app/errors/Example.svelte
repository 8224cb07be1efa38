<!--
	@component Explains an error next to a cluster that reproduces it, with clickable commands. It replaces the lesson
	pane.
-->
<script lang="ts">
	import type { Block, LessonCommand } from '../../core/lesson/lesson-types.ts';
	import { lessons } from '../catalog/site-index.ts';
	import { runsOf } from '../catalog/step-run.ts';
	import { errorsPage } from '../catalog/errors/addresses.ts';
	import { ERRORS } from '../catalog/errors/lazy.ts';
	import Command from '../course/lesson/commands/Command.svelte';
	import { FILE_CARDS } from '../course/lesson/lazy.ts';
	import { useSettings } from '../settings/settings.svelte.ts';
	import type { Session } from '../simulation/session/session.svelte.ts';
	import Explanation from './Explanation.svelte';
	import Message from './Message.svelte';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let errors = $derived(ERRORS[settings.language].current);
	let entry = $derived(errors?.entries.find(({ id }) => id === session.errorEntry));
	/** The commands that were run in advance to reproduce the error. */
	let history = $derived(
		entry?.example ? [...entry.example.setup.filter((action) => action.type === 'command'), entry.example.probe] : []
	);
	/** The commands that can be clicked. Other causes' checks are only shown, because they're for other clusters. */
	let cards = $derived.by((): LessonCommand[] => {
		if (!entry?.example) return [];
		const { first, cases, example } = entry;
		const checks = cases.find(({ isExample }) => isExample)?.checks.map(({ command }) => command) ?? [];
		return [first, ...checks, ...example.fix.filter((action) => action.type === 'command'), example.retry];
	});
	let runs = $derived.by(() => {
		if (!entry?.example) return undefined;
		const { commands } = session.facts.cluster;
		const blocks = cards.map((command): Block => ({ type: 'command', command, line: 0 }));
		return runsOf({ id: entry.id, blocks }, commands, commands[history.length]?.at ?? Infinity, session.notes.clicks);
	});
</script>

<section id="lesson" tabindex="-1" aria-label={errors?.words.title}>
	{#if errors}
		{const { words } = $derived(errors)}
		<a href="{errorsPage(settings.language)}#{session.errorEntry}">{words.all}</a>
		{#if entry}
			{const { id, uncopyable } = $derived(entry)}
			<h2>{entry.text.title}</h2>
			<Message message={entry.messages[0]!} />
			<p>{words.example}</p>
			<details>
				<summary>{words.setup}</summary>
				{#each history as { node, text }, i (i)}<code class="history">{node}$ {text}</code>{/each}
			</details>
			<Explanation {entry} {words} heading="h3" page={errorsPage(settings.language)}>
				{#snippet command(shown)}
					{const { node, text } = $derived(shown)}
					{const index = $derived(cards.indexOf(shown))}
					{#if index < 0}<code>{node}$ {text}</code>
					{:else}
						<div class={{ uncopyable: uncopyable.includes(text) }}>
							<Command {session} id="{id}/{index}" {node} {text} run={runs?.get(index)} />
						</div>
					{/if}
				{/snippet}
				{#snippet change(shown)}
					{const files = $derived(FILE_CARDS.current)}
					{#if files}<files.FileChangeCard {session} change={shown} />{/if}
				{/snippet}
				{#snippet lesson(step)}
					{#if lessons.some((one) => step.startsWith(`${one.id}/`))}<a href="#/lesson/{step}">{words.lesson}</a>{/if}
				{/snippet}
			</Explanation>
		{:else}
			<p>{words.unknown}</p>
		{/if}
	{/if}
</section>

<style>
	section {
		position: relative;
		flex: 1;
		min-width: 0;
		min-height: 0;
		padding: 1rem 1.25rem 2rem;
		overflow: auto;
		outline: none;
		background: var(--panel);
		font-size: 0.9375rem;
		line-height: 1.55;
	}

	h2 {
		margin-top: 0.5rem;
		font-size: 1.25rem;
		font-weight: 650;
		line-height: 1.3;
	}

	section > a,
	p,
	details {
		color: var(--ink-2);
		font-size: 0.84375rem;
	}

	summary {
		padding-block: 0.375rem;
		cursor: pointer;
	}

	code {
		display: block;
		margin-bottom: 0.375rem;
		font: 400 0.78125rem/1.5 var(--mono);
		overflow-wrap: anywhere;
	}

	.history {
		-webkit-user-select: none;
		user-select: none;
	}
</style>
