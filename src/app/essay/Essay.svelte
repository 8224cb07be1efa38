<!--
	@component An essay's page, rendered only at build time. The scripts in early/ handle its buttons, and start.ts
	hydrates its figures.
-->
<script lang="ts">
	import { pageLanguageOf } from '../../core/locale/languages.ts';
	import { directionOf } from '../../core/locale/language-tags.ts';
	import type { EssayTexts } from '../../languages/en/essay.ts';
	import Bar from './Bar.svelte';
	import DeckBar from './DeckBar.svelte';
	import TableOfContents from './TableOfContents.svelte';
	import type { RenderedEssay } from './rendered-essay.ts';

	let { essay, words }: { essay: RenderedEssay; words: EssayTexts } = $props();
</script>

<!-- eslint-disable svelte/no-at-html-tags -- made from Markdown that allows no HTML -->
<Bar {essay} {words}><TableOfContents parts={essay.parts} label={words.contents} /></Bar>
<main id="essay" dir={directionOf(essay.language)} tabindex="-1">
	<header>
		<h1>{essay.title}</h1>
		<p class="summary">{essay.summary}</p>
		<p class="size" lang={pageLanguageOf(essay.language)}>{words.size(essay.minutes, essay.figures)}</p>
		<noscript><p class="note">{words.withoutScripts}</p></noscript>
	</header>
	{@html essay.intro}
	{#each essay.parts as { id, title, html }, i (id)}
		<section {id}>
			<h2><span aria-hidden="true">{i + 1}</span><a href="#{id}">{title}</a></h2>
			{@html html}
		</section>
	{/each}
	{#each essay.terms as { id, name, text } (id)}
		<p id="term-{id}" class="floating" popover="auto"><strong>{name}</strong>{text}</p>
	{/each}
	<p id="missing" class="floating" role="alert" hidden>
		{words.missing} <button type="button" class="button small">{words.reload}</button>
	</p>
</main>
<footer lang={pageLanguageOf(essay.language)}>
	<p>{words.about}</p>
	<a class="button primary" href="./">{words.course}</a>
	<a class="button" href="./#/sandbox">{words.sandbox}</a>
</footer>
<DeckBar words={words.deck} />

<style>
	main,
	footer {
		width: min(800px, 100% - 2rem);
		margin-inline: auto;
	}

	main:focus-visible {
		outline: none;
	}

	header,
	h2 {
		max-width: var(--measure);
		margin-inline: auto;
	}

	header {
		padding-block: clamp(2rem, 6vw, 4.5rem) 0.5rem;
	}

	h1 {
		font-size: clamp(2.25rem, 7vw, 3.75rem);
		font-weight: 750;
		line-height: 1.1;
		letter-spacing: -0.035em;
	}

	.summary {
		margin-top: 1rem;
		color: var(--ink-2);
		font-size: clamp(1.1875rem, 3vw, 1.4375rem);
		font-weight: 400;
		line-height: 1.45;
	}

	.size {
		display: flex;
		align-items: center;
		gap: 0.75rem;
		margin-block: 1.25rem;
		color: var(--ink-3);
		font-size: 0.875rem;
	}

	.size::before {
		content: '';
		width: 2.5rem;
		border-top: 3px solid var(--honey);
	}

	section {
		margin-top: clamp(3rem, 7vw, 4.5rem);
	}

	h2 {
		display: flex;
		align-items: center;
		gap: 0.75rem;
		font-size: clamp(1.5rem, 4vw, 1.875rem);
		font-weight: 700;
		line-height: 1.2;
		letter-spacing: -0.02em;
		break-after: avoid;
	}

	:is(h1, h2):lang(zh) {
		letter-spacing: 0;
	}

	h2 span {
		flex: none;
		width: 1.75rem;
		background: var(--sunk);
		color: var(--ink-2);
		font-size: 0.875rem;
		line-height: 2rem;
		text-align: center;
		clip-path: polygon(50% 0, 100% 25%, 100% 75%, 50% 100%, 0 75%, 0 25%);
	}

	h2 a:not(:hover) {
		text-decoration: none;
	}

	.floating {
		position: fixed;
		inset: auto 0 1rem;
		z-index: 50;
		width: min(32rem, 100% - 2rem);
		margin-inline: auto;
		padding: 0.875rem 1.125rem;
		border: 1px solid var(--line-2);
		border-radius: 8px;
		background: var(--raise);
		color: var(--ink);
		box-shadow: var(--shadow);
		font-size: 1rem;
		font-weight: 400;
	}

	.floating strong {
		display: block;
	}

	footer {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.75rem;
		margin-top: 4rem;
		padding-block: 1.75rem 4rem;
		border-top: 1px solid var(--line);
		font-size: 0.875rem;
	}

	footer p {
		flex: 1 1 18rem;
		color: var(--ink-2);
	}

	@media print {
		main {
			width: 100%;
		}

		footer,
		noscript {
			display: none;
		}
	}
</style>
