<!--
	@component An essay's top bar, with a home link, the table of contents, and controls for slide mode, theme and
	language.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import type { EssayTexts } from '../../languages/en/essay.ts';
	import { pageLanguageOf } from '../../core/locale/languages.ts';
	import { nameOf } from '../../core/locale/language-tags.ts';
	import Icon from '../ui/icons/Icon.svelte';
	import Logo from '../ui/icons/Logo.svelte';
	import type { RenderedEssay } from './rendered-essay.ts';

	let { essay, words, children }: { essay: RenderedEssay; words: EssayTexts; children: Snippet } = $props();
</script>

<header lang={pageLanguageOf(essay.language)}>
	<a class="button skip" href="#essay">{words.skip}</a>
	<a class="home" href="./"><Logo /><span class="outline-word">swarmlab</span></a>
	{@render children()}
	<button type="button" id="deck-start" class="button ghost"><Icon name="expand" />{words.deck.start}</button>
	<button type="button" id="theme" class="icon-button" aria-label={words.dark} title={words.dark}>
		<Icon name="moon" />
	</button>
	{#each essay.translations as { language, page } (language)}
		<a class="button ghost" href={page} lang={language} hreflang={language}>{nameOf(language)}</a>
	{/each}
</header>

<style>
	header {
		position: sticky;
		top: 0;
		z-index: 40;
		display: flex;
		align-items: center;
		height: 3rem;
		padding-inline: 1rem 0.25rem;
		border-bottom: 1px solid var(--line);
		background: var(--panel);
	}

	.home {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		min-height: var(--hit);
		margin-right: auto;
		text-decoration: none;
	}

	.skip {
		position: absolute;
	}

	.skip:not(:focus) {
		top: -5rem;
	}

	@media (scripting: none) {
		#deck-start,
		#theme {
			display: none;
		}
	}

	@media (max-width: 599.98px) {
		#deck-start {
			display: none;
		}
	}

	@media (max-height: 499.98px) {
		header {
			position: static;
		}
	}

	@media print {
		header {
			display: none;
		}
	}
</style>
