<!-- @component A figure that waits below its question until the teacher clicks on. It has no caption, which could be the answer. -->
<script lang="ts">
	import { onMount, untrack } from 'svelte';
	import { prefersReducedMotion } from 'svelte/motion';
	import type { Figure } from '../../../core/lesson/figure/figure.ts';
	import { loadData } from '../../catalog/site-index.ts';
	import Commands from '../../course/figure/Commands.svelte';
	import Controls from '../../course/figure/Controls.svelte';
	import { FIGURE_TEXTS } from '../../course/figure/lazy.ts';
	import { Player } from '../../course/figure/player.svelte.ts';
	import Stage from '../../course/figure/Stage.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Coded from '../../ui/widgets/Coded.svelte';
	import { CASE_WAIT_MS } from './poll-clicks.ts';
	import { useProjection } from './projection.svelte.ts';
	import type { SlideOf } from './slides.ts';

	let { slide }: { slide: SlideOf<'figure'> } = $props();
	const settings = useSettings();
	const { language } = settings;
	const { show, t } = useProjection();
	let words = $derived(FIGURE_TEXTS[language].current);
	let player = $state.raw<Player>();
	let isMissing = $state(false);
	let isRevealed = $derived(show.click > 0);
	let isPreparing = $derived(!isMissing && player?.state !== 'failed' && (!words || !player?.run || player.isStarting));
	let isOverdue = $state(false);
	let hasWaited = $state(false);

	$effect(() => {
		if (!isPreparing) return;
		const timer = setTimeout(() => (isOverdue = true), CASE_WAIT_MS);
		return () => {
			clearTimeout(timer);
			isOverdue = hasWaited = false;
		};
	});

	onMount(() => {
		const { setting } = slide;
		loadData<Figure>(slide.figure.file).then(
			(figure) => {
				player = new Player(figure, language, undefined, () => {});
				player.setting = { ...player.setting, ...setting };
				player.setInView(true);
			},
			() => (isMissing = true)
		);
		return show.intercept((by) => {
			if (by < 0) return false;
			if (!isPreparing) return isRevealed && player !== undefined && playOn(player);
			if (isOverdue) show.turn(1);
			else hasWaited = true;
			return true;
		});
	});

	/** Takes a playing figure to its result, or presses its next button. Returns false if there's nothing left to see. */
	function playOn(own: Player): boolean {
		const button = own.figure.controls.find(({ kind, name }) => kind === 'button' && !own.presses.includes(name));
		if (own.state === 'playing' || own.state === 'paused') own.proceed();
		else if (own.state === 'ended' && button) {
			own.press(button.name);
			if (prefersReducedMotion.current) own.proceed();
		} else return false;
		return true;
	}

	$effect(() => {
		const own = player;
		return () => own?.close();
	});

	$effect(() => {
		const [own, plays] = [player, isRevealed];
		untrack(() => {
			if (!plays) own?.wait();
			else if (own?.state === 'waiting' || own?.state === 'still') own.proceed();
		});
	});

	// The figure has a Play button, too.
	$effect(() => {
		if (player?.state === 'playing') untrack(() => (show.click = 1));
	});
</script>

{#snippet notice()}
	<!-- A picture that's about to be replaced stays in view, unless the teacher has clicked in vain. -->
	{#if isPreparing && (!words || !player?.run || hasWaited || isOverdue)}
		<p class="coming" role="status">{isOverdue ? t.overdue : t.coming}</p>
	{/if}
{/snippet}

<div class="figure" data-state={!player || player.isStarting ? 'starting' : player.state}>
	<h1><Coded text={slide.figure.ask ?? t.whatHappens} /></h1>
	{#if player && words}
		<div class="controls"><Controls {player} {words} /></div>
		<div class="commands"><Commands {player} {words} /></div>
		<div class="picture"><Stage {player} still={undefined} fills />{@render notice()}</div>
		<p>
			<strong role="status">
				{#if player.state === 'ended'}<Coded text={player.result?.result || slide.figure.caption} />
				{:else if player.state === 'failed'}{words.failed}{/if}
			</strong>
			{#if player.state === 'waiting'}{t.guess}
			{:else if player.state === 'paused' && player.run}{words.paused(player.run.seconds)}
			{:else if player.state === 'playing' && player.run}{words.clock(
					player.run.seconds,
					Number(player.run.speed.toPrecision(2))
				)}{/if}
		</p>
	{:else if isMissing}
		<p role="alert">{t.notLoaded}</p>
	{:else}
		<div class="picture">{@render notice()}</div>
	{/if}
</div>

<style>
	.figure {
		--inset: 1.25rem;

		display: flex;
		flex: 1;
		flex-direction: column;
		min-height: 0;
		background: var(--panel);
	}

	h1,
	p {
		padding: 0.5rem var(--inset);
		font-size: 1.5rem;
		line-height: 1.25;
	}

	p {
		color: var(--ink-2);
	}

	h1,
	strong {
		color: var(--ink);
		font-weight: 650;
	}

	.controls {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.25rem 1rem;
		padding-inline: var(--inset);
		font-size: 1rem;
	}

	.commands :global(ol li:nth-child(n)) {
		font-size: 1rem;
		line-height: 1.35;
	}

	.picture {
		position: relative;
		display: grid;
		flex: 1;
		min-height: 0;
	}

	.coming {
		position: absolute;
		inset: 0;
		align-content: center;
		background: var(--paper);
		text-align: center;
	}
</style>
