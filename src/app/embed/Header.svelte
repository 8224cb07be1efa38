<!-- @component An embed's header, with its title, steps and buttons. Children are rendered before the buttons. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import Icon from '../ui/icons/Icon.svelte';
	import Logo from '../ui/icons/Logo.svelte';
	import type { EmbedState } from './embed-state.svelte.ts';
	import { takesWorkAlong } from './full-page.ts';
	import ResetButton from './ResetButton.svelte';
	import ShareButton from './ShareButton.svelte';
	import Steps from './Steps.svelte';
	import { EMBED_TEXTS } from '../settings/embed-texts.ts';

	let { app, children }: { app: EmbedState; children: Snippet } = $props();
	let t = $derived(EMBED_TEXTS[app.settings.language]);
	let { lesson, session } = $derived(app);
	let controls = $derived(app.options.controls);
</script>

<header>
	<Logo size={20} />
	<h1>{app.title}</h1>
	{#if lesson && session}<Steps {lesson} {session} />{/if}
	<span class="space"></span>
	{@render children()}
	{#if app.options.drill}
		{#if session && !app.notices.note?.action}<button class="button small" onclick={() => void app.showDrill()}>
				{t.report}
			</button>{/if}
	{:else if controls.has('reset') && !app.isGuest}<ResetButton />{/if}
	{#if controls.has('share') && session}<ShareButton />{/if}
	<a
		class="button ghost small"
		href={app.fullPageUrl}
		target="_blank"
		title={t.fullPageWhat}
		{@attach takesWorkAlong(app)}
	>
		<Icon name="expand" /><span>{t.fullPage}</span>
	</a>
</header>

<style>
	header {
		display: flex;
		align-items: center;
		gap: 0.25rem;
		flex: none;
		min-height: 2.375rem;
		padding: 0 0.25rem 0 0.75rem;
		border-bottom: 1px solid var(--line);
	}

	h1 {
		min-width: 0;
		margin: 0 0.5rem;
		overflow: hidden;
		font-size: 0.8125rem;
		font-weight: 600;
		text-overflow: ellipsis;
		white-space: nowrap;
	}

	.space {
		flex: 1;
	}

	header :global(.button) {
		flex: none;
		white-space: nowrap;
	}

	@media (max-width: 559.98px) {
		header :global(.ghost span) {
			display: none;
		}
	}
</style>
