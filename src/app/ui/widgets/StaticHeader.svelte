<!--
	@component The header of a static page that doesn't run the app. The page's script must call `offerTheme` to enable
	the theme button.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import { LANGUAGE_INFO, LANGUAGES, type Language } from '../../../core/locale/languages.ts';
	import Icon from '../icons/Icon.svelte';
	import Logo from '../icons/Logo.svelte';

	interface Props {
		language: Language;
		pageIn: (language: Language) => string;
		/** The label of the theme's button. */
		dark: string;
		children?: Snippet;
	}
	let { language, pageIn, dark, children }: Props = $props();
</script>

<header id="top">
	{@render children?.()}
	<a class="home" href="./index.html"><Logo /><span class="outline-word">swarmlab</span></a>
	<button type="button" id="theme" class="icon-button" aria-label={dark} title={dark}><Icon name="moon" /></button>
	{#each LANGUAGES.filter((other) => other !== language) as other (other)}
		<a class="button ghost" href={pageIn(other)} lang={other} hreflang={other}>{LANGUAGE_INFO[other].name}</a>
	{/each}
</header>

<style>
	/* Unlike the app, this page scrolls as a whole. */
	:global(html),
	:global(body) {
		height: auto;
		overflow: visible;
		overscroll-behavior: auto;
		background: var(--panel);
	}

	header {
		display: flex;
		align-items: center;
		height: 3rem;
		padding-inline: 1rem 0.25rem;
		border-bottom: 1px solid var(--line);
	}

	.home {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		min-height: var(--hit);
		margin-right: auto;
		text-decoration: none;
	}

	@media (scripting: none) {
		button {
			display: none;
		}
	}

	@media print {
		header {
			display: none;
		}
	}
</style>
