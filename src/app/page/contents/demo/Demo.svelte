<!--
	@component The start page's tour: a short film in which the visitor can pull the plug on two machines. It begins as a
	still, loads once it's visible and the page is idle, and pauses while it's off screen. With reduced motion, it only
	goes on when the visitor presses its button. Touching the picture replaces the film with a live swarm.
-->
<script lang="ts">
	import { untrack } from 'svelte';
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import { loadData } from '../../../catalog/site-index.ts';
	import { stillFile, type TourStill } from './still.ts';
	import { DEMO_TEXTS } from './texts.ts';
	import { LIVE, Tour, TOY } from './tour.svelte.ts';

	/** `lesson` is the ID of the lesson that begins the course, if its button belongs next to the tour's. */
	let { lesson }: { lesson: string | undefined } = $props();
	/** Delay before loading the film, so that users who navigate away immediately don't download it. */
	const WAIT_MS = 800;

	const settings = useSettings();
	let t = $derived(DEMO_TEXTS[settings.language]);
	const { connection } = navigator as { connection?: { saveData?: boolean } };
	const isMotionReduced = matchMedia('(prefers-reduced-motion: reduce)').matches;
	const tour = new Tour(!isMotionReduced, isMotionReduced);
	let player = $derived(tour.player);
	let isDue = $state(settings.asText);
	/** True once the visitor has used the tour. From then on, screen readers announce the captions. */
	let isUsed = $state(false);
	let isInView = $state(false);
	let visibility = $state<DocumentVisibilityState>();
	let isSeen = $derived(isInView && visibility === 'visible');
	/** Set once the visitor has touched the picture, with the machine that was hit, and the place of the rows. */
	let touched = $state.raw<{
		machine: string | undefined;
		byKey: boolean;
		rows: { top: number; height: number } | undefined;
	}>();
	let isLive = $state(false);
	let picture: HTMLElement;
	let still = $state.raw<TourStill>();
	let plug = $derived(player ? player.hold?.choices[0] : t.pull);
	let isLast = $derived(player !== undefined && player.index === player.film.shots.length - 1);

	$effect(() => {
		const { language } = settings;
		if (player) return;
		// Without the still, the frame stays empty until the film has loaded.
		loadData<TourStill>(stillFile(language)).then(
			(loaded) => language === settings.language && (still = loaded),
			() => {}
		);
	});

	$effect(() => {
		if (!isSeen || isDue || connection?.saveData) return;
		// eslint-disable-next-line compat/compat -- Safari gets the timer
		const whenIdle = window.requestIdleCallback ?? setTimeout;
		const timer = setTimeout(() => whenIdle(() => (isDue = true)), WAIT_MS);
		return () => clearTimeout(timer);
	});

	$effect(() => void (isDue && tour.load(settings.language)));
	$effect(() => {
		const isNowSeen = isSeen && !touched;
		untrack(() => tour.setSeen(isNowSeen));
	});
	$effect(() => () => tour.close());

	function watch(element: Element): () => void {
		const observer = new IntersectionObserver((entries) => (isInView = entries.at(-1)!.intersectionRatio >= 0.4), {
			threshold: 0.4
		});
		observer.observe(element);
		return () => observer.disconnect();
	}

	function touch({ clientX, clientY, detail }: MouseEvent): void {
		const hit = [...picture.querySelectorAll<SVGElement>('.node[data-machine]')].find((row) => {
			const { left, right, top, bottom } = row.getBoundingClientRect();
			return clientX > left && clientX < right && clientY > top && clientY < bottom;
		});
		// Only one of the still's forms is displayed.
		const drawing = [...picture.querySelectorAll('.rows > svg')]
			.map((one) => one.getBoundingClientRect())
			.find(({ height }) => height > 0);
		const rows = drawing && { top: drawing.top - picture.getBoundingClientRect().top, height: drawing.height };
		touched = { machine: detail > 0 ? hit?.dataset['machine'] : undefined, byKey: detail === 0, rows };
	}

	async function goLive(): Promise<void> {
		isLive = true;
		// The diagram is measured in the next frame, and drawn in the one after it.
		for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
		// The button that had the focus is gone.
		if (touched?.byKey) picture.querySelector<HTMLElement>('[role=switch], [role=toolbar]')?.focus();
	}

	function press(): void {
		if (touched) {
			touched = undefined;
			isLive = false;
			return;
		}
		isDue = true;
		void tour.load(settings.language);
		tour.press();
	}
</script>

<svelte:document bind:visibilityState={visibility} />

<!-- Only the keys that are pressed within the tour step through it, because PageDown also scrolls the page. -->
<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<figure
	class="demo"
	aria-label={t.title}
	data-shot={player?.index}
	data-playing={player?.isPlaying ?? false}
	onfocusin={() => (isUsed = true)}
	onkeydown={(event) => player && !touched && LIVE.loaded!.handleFilmKey(event, player)}
	{@attach watch}
>
	<div class={['picture', { live: isLive }]} aria-busy={touched && !isLive} bind:this={picture}>
		{#if touched && TOY.current}
			<TOY.current.default first={touched.machine} rows={touched.rows} {isSeen} onready={() => void goLive()} />
		{/if}
		{#if isLive}<!-- The live swarm has the picture to itself. -->
		{:else if player}
			{const { Screen } = $derived(LIVE.loaded!)}
			<Screen
				scene={player.scene}
				language={settings.language}
				rate={player.isPlaying ? player.speed : 0}
				asText={settings.asText}
				rows={0}
				isAnnounced={isUsed}
			/>
		{:else if still}
			<!-- eslint-disable svelte/no-at-html-tags -- our own components, which escape all text -->
			{@html still.styles}
			{#each Object.entries(still.screens) as [form, html] (form)}<div class="still {form}">{@html html}</div>{/each}
		{/if}
		{#if !isLive}
			<button class={['touch', { whole: !settings.asText }]} onclick={touch}>
				<span class={{ 'visually-hidden': !settings.asText && player && player.shot.diagram !== 'replicas' }}>
					{touched ? t.toy.starting : t.toy.invite}
				</span>
			</button>
		{/if}
	</div>
	<div class="actions">
		<button class="button" onclick={press}>
			{#if touched}<Icon name="chevron-left" />{t.toy.back}
			{:else}<Icon name={plug ? 'power' : isLast ? 'again' : 'chevron-right'} />{plug ??
					(isLast ? t.again : t.next)}{/if}
		</button>
		{#if lesson}<a class="button primary" href="#/lesson/{lesson}">{settings.t.home.begin}</a>{/if}
	</div>
	<div class="controls" hidden={isLive}>
		{#if player && !isLive}
			{const { Controls } = $derived(LIVE.loaded!)}
			<Controls {player} hasSpeed={false} />
		{/if}
	</div>
</figure>

<style>
	figure {
		--picture: 24.5rem;
		--controls: calc(max(var(--hit), 2.75rem) + 0.5rem + 1px);
		--caption-size: 1.0625rem;

		container: tour / inline-size;
		margin: 0 0 1rem;
		overflow: hidden;
		border: 1px solid var(--line-2);
		border-radius: 8px;
		background: var(--panel);
		color: var(--ink);
	}

	/* Fixed heights prevent a layout shift when the still or the film loads. Keep still.ts in sync. */
	.picture {
		position: relative;
		height: var(--picture);
		background: var(--paper);
		font-size: 0.8125rem;
	}

	/* The live swarm also gets the room of the film's controls, so the page doesn't shift. */
	.live {
		height: calc(var(--picture) + var(--controls));
	}

	.touch {
		position: absolute;
		inset: 0 0 auto auto;
		display: flex;
		align-items: start;
		justify-content: end;
		padding: 0.25rem 0.875rem;
		outline-offset: -3px;
		color: var(--ink-2);
		font-size: 0.75rem;
	}

	.whole {
		inset: 0;
	}

	[aria-busy='true'] .touch {
		cursor: progress;
	}

	.still {
		display: none;
		height: 100%;
	}

	.still :global([data-diagram] > *) {
		justify-self: center;
	}

	.wide {
		display: block;
	}

	.actions {
		display: flex;
		justify-content: center;
		gap: 0.5rem;
		padding: 0.5rem;
	}

	.actions > * {
		flex: 0 1 11rem;
		justify-content: center;
		min-height: 2.75rem;
		font-size: 0.9375rem;
	}

	.controls {
		display: grid;
		min-height: var(--controls);
	}

	.controls[hidden] {
		display: none;
	}

	@container tour (width < 798px) {
		.wide {
			display: none;
		}

		.medium {
			display: block;
		}
	}

	@container tour (width < 576px) {
		.picture,
		.controls {
			--controls: calc(2 * var(--hit) + 0.5rem + 1px);
		}
	}

	@container tour (width < 570px) {
		.medium {
			display: none;
		}

		.narrow {
			display: block;
		}

		/* The invitation and the picture's headline don't fit side by side, so only the first shot has the invitation. */
		.whole span {
			flex: 1;
			margin-inline: -0.875rem;
			background: var(--paper);
			line-height: 1.375rem;
			text-align: center;
		}

		[data-shot]:not([data-shot='0']) .picture:not([aria-busy='true']) .whole span {
			opacity: 0;
		}
	}

	@container tour (width < 480px) {
		.picture {
			--caption-size: 0.9375rem;
			--picture: 22.25rem;
		}
	}

	@container tour (width < 362px) {
		.narrow :global([data-diagram]) {
			zoom: 0.92;
		}
	}
</style>
