<!--
	@component Lists the commands and stack file keys of all lessons, by topic. The printed version has two pages, with
	step numbers instead of links.
-->
<script lang="ts">
	import { writeRoute } from '../../routing/route.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Command from './Command.svelte';
	import { idOfTopic, STACK_FILE } from './entries.ts';
	import KeyTree from './KeyTree.svelte';
	import { SHEETS } from './lazy.ts';

	interface Props {
		/** The current route. The page scrolls to `entry` whenever the route changes. */
		route: { entry?: string };
	}

	let { route }: Props = $props();
	const settings = useSettings();
	let loaded = $derived(SHEETS[settings.language].current);
	let main: HTMLElement;

	const PAPER = `<style>@page { margin: 8mm; }</style>`;

	$effect(() => {
		if (loaded && route.entry) show(route.entry);
	});

	function show(id: string): void {
		const entry = main.querySelector<HTMLElement>(`[data-entry="${CSS.escape(id)}"]`);
		entry?.scrollIntoView({ block: entry.matches('h2') ? 'start' : 'center' });
		entry?.focus({ preventScroll: true });
	}
</script>

<svelte:head>
	<!-- eslint-disable-next-line svelte/no-at-html-tags -- A component's own styles would stay, and change the margins of printed lessons. -->
	{@html PAPER}
</svelte:head>

{#snippet topicLink(topic: string, name: string)}
	{const entry = $derived(idOfTopic(topic))}
	<li><a href={writeRoute({ page: 'cheat-sheet', entry })} onclick={() => show(entry)}>{name}</a></li>
{/snippet}

<main class="cheat-sheet" bind:this={main} aria-busy={!loaded || undefined}>
	{#if loaded}
		{const { sheet, words } = $derived(loaded)}
		{const example = $derived(sheet.topics[0]?.commands.at(-1)?.at.reference ?? '1.1')}
		{const [lesson = '', step = ''] = $derived(example.split('.'))}
		<header>
			<h1 tabindex="-1">{words.title}</h1>
			{#if sheet.lessons.length === 0}
				<p>{words.empty}</p>
			{:else}
				<p>
					{words.lead}
					<span class="on-screen">{words.links}</span>
					<span class="on-paper">{words.references(example, lesson, step)}</span>
					{words.caution}
				</p>
				<button class="button on-screen" onclick={() => print()}>{words.print}</button>
				<nav class="on-screen" aria-label={words.contents}>
					<ul>
						{#each sheet.topics as { id } (id)}{@render topicLink(id, words.topics[id])}{/each}
						{#if sheet.keys.length > 0}{@render topicLink(STACK_FILE, words.stackFile)}{/if}
					</ul>
				</nav>
			{/if}
		</header>
		<div class="sheet">
			<div class="commands">
				{#each sheet.topics as { id, commands } (id)}
					<section>
						<h2 tabindex="-1" data-entry={idOfTopic(id)}>{words.topics[id]}</h2>
						<ul>
							{#each commands as command (command.name)}<Command {command} marked={route.entry} />{/each}
						</ul>
					</section>
				{/each}
			</div>
			{#if sheet.keys.length > 0}
				<section class="file">
					<h2 tabindex="-1" data-entry={idOfTopic(STACK_FILE)}>{words.stackFile}</h2>
					<KeyTree keys={sheet.keys} ignored={words.ignored} marked={route.entry} />
				</section>
			{/if}
			<section class="on-paper lessons">
				<h2>{words.lessons} <small>Swarmlab · {location.host}{location.pathname.replace(/\/[^/]*$/, '')}</small></h2>
				<ul>
					{#each sheet.lessons as { id, number, title } (id)}<li><b>{number}</b> {title}</li>{/each}
				</ul>
			</section>
		</div>
	{/if}
</main>

<style>
	main {
		--code: 0.8125rem;
		--small: 0.78125rem;
		--rule: 1px solid var(--line);

		flex: 1;
		min-height: 0;
		padding: 2rem max(2rem, 50% - 50rem) 3rem;
		overflow: auto;
		background: var(--panel);
	}

	header {
		display: grid;
		grid-template-columns: minmax(0, 1fr) auto;
		align-items: center;
		gap: 0.375rem 1rem;
		margin-bottom: 1.5rem;
	}

	h1 {
		font-size: 1.75rem;
		font-weight: 650;
		line-height: 1.25;
		letter-spacing: -0.02em;
	}

	h1:focus-visible,
	h2:focus-visible {
		outline: none;
	}

	header p,
	nav {
		grid-column: 1 / -1;
	}

	header p {
		color: var(--ink-2);
		font-size: 0.9375rem;
		font-weight: 400;
	}

	header button {
		grid-area: 1 / 2;
	}

	nav ul {
		display: flex;
		flex-wrap: wrap;
		gap: 0 1.25rem;
	}

	nav a {
		display: flex;
		align-items: center;
		min-height: var(--hit);
		text-decoration-color: var(--line-2);
		text-underline-offset: 3px;
	}

	.sheet {
		display: flex;
		gap: 2.5rem;
	}

	.commands {
		flex: 1;
		min-width: 0;
		columns: 23rem;
		column-gap: 2.5rem;
	}

	.file {
		width: 31rem;
	}

	section {
		margin-bottom: 1.75rem;
	}

	h2 {
		padding-bottom: 0.375rem;
		border-bottom: 2px solid var(--ink);
		font-size: 1rem;
		font-weight: 650;
		break-after: avoid;
		scroll-margin-top: 1rem;
	}

	@media screen {
		.commands section {
			break-inside: avoid;
		}

		span.on-screen {
			display: block;
		}

		.on-paper {
			display: none;
		}
	}

	@media screen and (max-width: 1199.98px) {
		.sheet {
			display: block;
		}

		.file {
			width: auto;
			max-width: 44rem;
		}
	}

	@media screen and (max-width: 639.98px) {
		main {
			padding: 1.25rem 1rem 2.5rem;
		}

		h1 {
			font-size: 1.375rem;
		}
	}

	@media print {
		/* Disable flex layout, which would make the sheet as tall as all its columns combined and print blank pages. */
		:global(#app .page:has(> .cheat-sheet)) {
			display: block;
		}

		/*
		 * Hide everything around the sheet. The columns fill the last page, so even an invisible element would add a page.
		 */
		:global(.page:has(> .cheat-sheet) > :not(main)),
		:global(.page:has(> .cheat-sheet) ~ *),
		.on-screen {
			display: none;
		}

		main {
			--code: 8pt;
			--small: 7.5pt;
			--rule: 0.25pt solid var(--line);

			padding: 0;
			overflow: visible;
			font-size: var(--small);
			line-height: 1.1;
		}

		main :global(:focus-visible) {
			outline: none;
		}

		header {
			grid-template-columns: auto minmax(0, 1fr);
			margin-bottom: 5pt;
		}

		h1 {
			font-size: 16pt;
		}

		header p {
			grid-column: 2;
			font-size: var(--small);
			text-align: right;
		}

		.sheet {
			display: block;
			columns: 2;
			column-gap: 4mm;
			column-fill: auto;
		}

		span.on-paper {
			display: block;
		}

		.commands {
			columns: auto;
		}

		.file {
			width: auto;
		}

		section {
			margin-bottom: 2pt;
		}

		h2 {
			padding-bottom: 1pt;
			border-bottom-width: 1pt;
			font-size: 10pt;
		}

		h2 small {
			float: right;
			font-size: var(--small);
			font-weight: 400;
			line-height: 13pt;
		}

		.lessons {
			margin-bottom: 0;
			font-weight: 400;
		}

		.lessons ul {
			display: flex;
			flex-wrap: wrap;
			gap: 0 8pt;
			padding-top: 2pt;
		}
	}
</style>
