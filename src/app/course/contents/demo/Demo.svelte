<!--
	@component The start page's tour, with a terminal and three diagrams. It begins as a still. The simulation loads once
	the tour is visible and the page is idle, and pauses while it's off screen. With reduced motion, it waits for Play.
-->
<script lang="ts">
	import { untrack } from 'svelte';
	import { LAZY_CLUSTER_TEXTS } from '../../../page/settings/texts.ts';
	import { useApp } from '../../../page/state/app-state.svelte.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import { Lazy } from '../../../ui/loading/lazy.svelte.ts';
	import { loadData } from '../../catalog/site-index.ts';
	import { handleWatchKey } from '../../watch/keys.ts';
	import { WATCH_TEXTS } from '../../watch/texts.ts';
	import WatchButtons from '../../watch/WatchButtons.svelte';
	import { stillFile, TOUR_DIAGRAMS, type TourDiagram, type TourStill } from './still.ts';
	import { DEMO_TEXTS } from './texts.ts';
	import type { Tour } from './tour.svelte.ts';

	const LIVE = new Lazy(() => import('./live-tour.ts'));
	/** Delay before loading the simulation, so that users who navigate away immediately don't download it. */
	const WAIT_MS = 800;

	const app = useApp();
	const { settings, workspace } = app;
	let t = $derived(DEMO_TEXTS[settings.language]);
	const { connection } = navigator as { connection?: { saveData?: boolean } };
	const mayLoad = navigator.onLine && !connection?.saveData;
	/** True if the tour should play whenever it can be seen. */
	let isWanted = $state(mayLoad && !matchMedia('(prefers-reduced-motion: reduce)').matches);
	let isDue = $state(false);
	/** True once the visitor has used the controls. From then on, screen readers announce the captions. */
	let isUsed = $state(false);
	let isInView = $state(false);
	let visibility = $state<DocumentVisibilityState>();
	let isSeen = $derived(isInView && visibility === 'visible');
	let still = $state.raw<TourStill>();
	let tour = $state.raw<Tour>();
	let director = $derived(tour?.stage?.director);
	let live = $derived(director && LAZY_CLUSTER_TEXTS[settings.language].current && LIVE.loaded);
	let main = $derived((live && TOUR_DIAGRAMS.find((name) => name === workspace.focus)) || TOUR_DIAGRAMS[0]);
	let isOver = $derived(director?.isOver ?? false);
	let fastSpeed = $derived(tour?.stage?.fastSpeed);

	$effect(() => {
		const { language } = settings;
		// Without the still, the frame stays empty until the tour plays.
		loadData<TourStill>(stillFile(language)).then(
			(loaded) => language === settings.language && (still = loaded),
			() => {}
		);
	});

	$effect(() => {
		if (!isWanted || !isSeen || isDue) return;
		// eslint-disable-next-line compat/compat -- Safari gets the timer
		const whenIdle = window.requestIdleCallback ?? setTimeout;
		const timer = setTimeout(() => whenIdle(() => (isDue = true)), WAIT_MS);
		return () => clearTimeout(timer);
	});

	let isLoaded = $derived(isDue && !!LAZY_CLUSTER_TEXTS[settings.language].current && !!LIVE.current);
	/** Stays true while another language's texts are loading. */
	let hasLoaded = $state(false);
	$effect(() => void (isLoaded && (hasLoaded = true)));

	// Stop the tour's worker on unmount, so that it doesn't compete with a lesson for the CPU.
	$effect(() => {
		if (!hasLoaded) return;
		const own = untrack(() => new LIVE.loaded!.Tour(app, () => DEMO_TEXTS[settings.language]));
		tour = own;
		void untrack(() => own.start(isWanted));
		return () => own.close();
	});

	$effect(() => {
		const isPlaying = isWanted && isSeen;
		if (director) untrack(() => director.isPlaying !== isPlaying && !isOver && director.setPlaying(isPlaying));
	});

	function watch(element: Element): () => void {
		const observer = new IntersectionObserver((entries) => (isInView = entries.at(-1)!.intersectionRatio >= 0.4), {
			threshold: 0.4
		});
		observer.observe(element);
		return () => observer.disconnect();
	}

	function toggle(): void {
		isUsed = true;
		isWanted = isOver || !isWanted;
		isDue ||= isWanted;
		if (isOver) void tour!.start(true);
	}

	/** True if the visitor has stepped forward before the simulation was ready. */
	let isStepDue = $state(false);
	$effect(() => {
		if (!isStepDue || !director?.hold) return;
		isStepDue = false;
		untrack(() => director.step(1));
	});

	function step(by: -1 | 1): void {
		isUsed = isDue = true;
		isWanted = false;
		if (director) director.step(by);
		else isStepDue = by > 0;
	}
</script>

<svelte:document bind:visibilityState={visibility} />

{#snippet drawn(name: TourDiagram)}
	<!-- eslint-disable svelte/no-at-html-tags -- our own diagrams, which escape all text -->
	{#each ['wide', 'narrow'] as const as form (form)}
		<div class="still {form}">{@html still?.diagrams[name][form]}</div>
	{/each}
{/snippet}

<!-- Only the keys that are pressed within the tour step through it, because PageDown also scrolls the page. -->
<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<figure
	class="demo"
	hidden={tour?.hasFailed}
	data-scene={live ? tour?.scene : undefined}
	data-hold={director?.hold?.kind}
	data-playing={director?.isPlaying ?? false}
	onkeydown={(event) => handleWatchKey(event, { step, toggle })}
	{@attach watch}
>
	<div class="bar">
		<h2>{t.title}</h2>
		<WatchButtons isPlaying={isWanted} {isOver} onstep={step} ontoggle={toggle} />
		<button class="button ghost" aria-pressed={settings.asText} onclick={() => settings.setAsText(!settings.asText)}>
			<Icon name={settings.asText ? 'check' : 'list'} />{settings.t.diagram.asText}
		</button>
	</div>
	{#if !live}{@html still?.styles}{/if}
	<!-- The drawings are inert because they have no menus here. Screen readers use the caption and the text version. -->
	<div class="stage">
		<div class="main" inert={!settings.asText}>
			{#if !settings.asText}<strong>{settings.t.diagramNames[main][0]}</strong>{/if}
			<div class="picture">
				{#if live && tour}
					<live.MainDiagram session={tour.session} />
				{:else if settings.asText}
					<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
					<div class="text" tabindex="0">{@html still?.text}</div>
				{:else}{@render drawn(main)}{/if}
			</div>
		</div>
		{#each TOUR_DIAGRAMS.filter((name) => name !== main) as name (name)}
			<div class="small" inert>
				<strong>{settings.t.diagramNames[name][0]}</strong>
				<div class="picture">
					{#if live && tour}<live.SmallDiagram session={tour.session} {name} />{:else}{@render drawn(name)}{/if}
				</div>
			</div>
		{/each}
	</div>
	<p class="caption" aria-live={isUsed ? 'polite' : 'off'}>
		{live && tour ? tour.caption : t.scenes.scale.before}
		{#if fastSpeed}<small>{WATCH_TEXTS[settings.language].fast(fastSpeed)}</small>{/if}
	</p>
	<div class="screen">
		{#if live && tour}
			<div inert><live.Terminal session={tour.session} machine={live.TERMINAL_MACHINE}>{''}</live.Terminal></div>
			<!-- The terminal takes no input here, so screen readers get its text instead. -->
			{#key director?.hold}
				<pre class="visually-hidden">{tour.session.terminals.screens.text(live.TERMINAL_MACHINE)}</pre>
			{/key}
		{:else}<pre>{still?.terminal}</pre>{/if}
	</div>
</figure>

<style>
	figure {
		container: tour / inline-size;
		margin: 0 0 1rem;
		overflow: hidden;
		border: 1px solid var(--line-2);
		border-radius: 8px;
		background: var(--panel);
		color: var(--ink);
	}

	.bar {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		padding: 0.25rem 0.375rem 0.25rem 1rem;
	}

	h2 {
		margin-right: auto;
		font-size: 0.875rem;
		font-weight: 650;
	}

	/* Fixed heights prevent a layout shift when the still or the simulation loads. Keep tour-still.ts in sync. */
	.stage {
		display: grid;
		grid-template: 150px 150px / minmax(0, 1fr) 210px;
		gap: 1px;
		border-block: 1px solid var(--line);
		background: var(--line);
		font-size: 0.8125rem;
	}

	.main {
		grid-row: span 2;
	}

	.main,
	.small {
		display: flex;
		flex-direction: column;
		min-width: 0;
		background: var(--paper);
	}

	strong {
		padding: 3px 0.75rem 0;
		font-size: 0.75rem;
		font-weight: 600;
		line-height: 19px;
	}

	.picture {
		display: grid;
		flex: 1;
		grid-template: 100% / 100%;
		min-height: 0;
		overflow: hidden;
	}

	.still {
		justify-self: center;
	}

	.narrow {
		display: none;
	}

	.text {
		overflow: auto;
		outline-offset: -3px;
	}

	.caption {
		box-sizing: content-box;
		align-content: center;
		min-height: 2lh;
		padding: 0.375rem 1rem;
		border-bottom: 1px solid var(--line);
		background: var(--honey-soft);
	}

	small {
		color: var(--ink-2);
		font-size: 0.78125rem;
	}

	.screen {
		position: relative;
		height: 9rem;
		overflow: hidden;
		background: var(--term-bg);
	}

	.screen > div {
		display: flex;
		height: 100%;
	}

	/* The terminal's scroll buttons can't be pressed here. */
	.screen :global(button) {
		display: none;
	}

	pre {
		padding: 0.5rem 0.75rem;
		color: var(--term-fg);
		font-size: 13px;
		line-height: 1.4;
	}

	@container tour (width < 780px) {
		.stage {
			grid-template: 300px 130px / repeat(2, minmax(0, 1fr));
		}

		.main {
			grid-area: auto / span 2;
		}

		.small .wide {
			display: none;
		}

		.small .narrow {
			display: block;
		}
	}

	@container tour (width < 570px) {
		.wide {
			display: none;
		}

		.narrow {
			display: block;
		}

		h2 {
			flex-basis: 100%;
			padding-top: 0.375rem;
		}

		.bar {
			justify-content: space-between;
		}

		.caption {
			min-height: 4lh;
		}
	}
</style>
