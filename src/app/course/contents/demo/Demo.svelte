<!--
	@component The start page's demo, in which a small swarm loses a machine and recovers. It loads once it's visible and
	the page is idle, and pauses while off screen. With reduced motion, it doesn't autoplay.
-->
<script lang="ts">
	import { untrack } from 'svelte';
	import Icon from '../../../ui/icons/Icon.svelte';
	import { Lazy } from '../../../ui/loading/lazy.svelte.ts';
	import { useSettings } from '../../../page/settings/settings.svelte.ts';
	import { LAZY_CLUSTER_TEXTS } from '../../../page/settings/texts.ts';
	import type { DemoSwarm } from './demo-swarm.svelte.ts';
	import { DEMO_TEXTS } from './texts.ts';

	const DIAGRAM = new Lazy(() => import('./DemoDiagram.svelte'));
	/** Delay before loading the demo, so that users who navigate away immediately don't download it. */
	const WAIT_MS = 800;

	const settings = useSettings();
	let t = $derived(DEMO_TEXTS[settings.language]);
	const { connection } = navigator as { connection?: { saveData?: boolean } };
	const mayLoad = navigator.onLine && !connection?.saveData;
	let isWanted = $state(mayLoad && !matchMedia('(prefers-reduced-motion: reduce)').matches);
	let isDue = $state(false);
	let isInView = $state(false);
	let visibility = $state<DocumentVisibilityState>();
	let asText = $state(false);
	let swarm = $state.raw<DemoSwarm>();
	let isReady = $derived(swarm !== undefined && swarm.machines.length > 0);
	let scene = $derived(isReady ? swarm!.scene : undefined);
	let isOver = $derived(scene === 'healed' && !swarm!.isStarting);
	let isSeen = $derived(isInView && visibility === 'visible');
	let playing = $derived(isReady && isWanted && isSeen && !isOver && !swarm!.isStarting);

	$effect(() => {
		if (!mayLoad || !isSeen || isDue) return;
		// eslint-disable-next-line compat/compat -- Safari gets the timer
		const whenIdle = window.requestIdleCallback ?? setTimeout;
		const timer = setTimeout(() => whenIdle(() => (isDue = true)), WAIT_MS);
		return () => clearTimeout(timer);
	});

	// Stop the demo's worker on unmount, so that it doesn't compete with a lesson for the CPU.
	$effect(() => {
		const part = isDue ? DIAGRAM.current : undefined;
		if (!part) return;
		const own = untrack(() => new part.DemoSwarm());
		swarm = own;
		void untrack(() => own.start());
		return () => own.close();
	});

	$effect(() => {
		if (isReady) swarm!.setPlaying(playing);
	});

	function watch(element: Element): () => void {
		const observer = new IntersectionObserver((entries) => (isInView = entries.at(-1)!.intersectionRatio >= 0.4), {
			threshold: 0.4
		});
		observer.observe(element);
		return () => observer.disconnect();
	}

	function press(): void {
		isDue = true;
		isWanted = isOver || !isWanted;
		if (isOver) void swarm!.start();
	}
</script>

<svelte:document bind:visibilityState={visibility} />

<figure class="demo" hidden={swarm?.hasFailed} data-scene={scene} data-playing={playing} {@attach watch}>
	<div class="bar">
		<h2>{t.title}</h2>
		<button class="button ghost" onclick={press}>
			<Icon name={isOver ? 'again' : isWanted ? 'pause' : 'play'} />
			{isOver ? t.again : isWanted ? settings.t.time.pause : settings.t.time.play}
		</button>
		<button class="button ghost" aria-pressed={asText} onclick={() => (asText = !asText)}>
			<Icon name={asText ? 'check' : 'list'} />{settings.t.diagram.asText}
		</button>
	</div>
	<div class="picture">
		{#if swarm && isReady && DIAGRAM.loaded && LAZY_CLUSTER_TEXTS[settings.language].current}
			<DIAGRAM.loaded.default {swarm} {playing} {asText} />
		{:else if mayLoad || isDue}
			<p>{settings.t.terminal.starting(3)}</p>
		{/if}
	</div>
	<figcaption>{t[scene ?? 'healthy']}</figcaption>
</figure>

<style>
	figure {
		margin: 0 0 1.25rem;
		overflow: hidden;
		border: 1px solid var(--line-2);
		border-radius: 8px;
		background: var(--panel);
	}

	.bar {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		padding: 0.25rem 0.375rem 0.25rem 1rem;
	}

	h2 {
		margin-right: auto;
		color: var(--ink);
		font-size: 0.875rem;
		font-weight: 650;
	}

	/* A fixed height prevents a layout shift when the demo loads. */
	.picture {
		height: 11.5rem;
		border-block: 1px solid var(--line);
		background: var(--paper);
	}

	.picture p {
		display: grid;
		place-items: center;
		height: 100%;
	}

	figcaption {
		box-sizing: content-box;
		min-height: 2lh;
		padding: 0.625rem 1rem;
		color: var(--ink);
	}

	@media (max-width: 579.98px) {
		.picture {
			height: 21rem;
		}

		figcaption {
			min-height: 3lh;
		}
	}
</style>
