<!-- @component Plays a test's film in the diagram's place, below a bar that marks it as a copy. -->
<script lang="ts">
	import { onDestroy, type Snippet } from 'svelte';
	import type { TestTrial } from '../../../../core/lesson/report/trial.ts';
	import type { TestingTexts } from '../../../../languages/en/testing.ts';
	import { providePlay } from '../../../cluster/diagrams/play/play.ts';
	import type { Player } from '../../../cluster/film/player.svelte.ts';
	import SceneDiagram from '../../../cluster/film/SceneDiagram.svelte';
	import SlowMotionTag from '../../../cluster/film/SlowMotionTag.svelte';
	import { VIEWPOINTS } from '../../../cluster/views/lazy.ts';
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import type { IconName } from '../../../ui/icons/icons.ts';
	import Coded from '../../../ui/widgets/Coded.svelte';

	interface Props {
		player: Player;
		trials: readonly TestTrial[];
		t: TestingTexts['show'];
		isCauseHidden: boolean;
		/** True while a prediction is open. */
		isAsked: boolean;
		/** The failure's report as HTML, if the list is out of sight. */
		report: string;
		oninspect: (() => void) | undefined;
		onclose: () => void;
		/** Stands above the picture. */
		children?: Snippet;
	}

	let { player, trials, t, isCauseHidden, isAsked, report, oninspect, onclose, children }: Props = $props();
	const settings = useSettings();
	// The copy has none of the controls and drawn goals of the learner's own diagram.
	providePlay(undefined);
	// The film also ends if the layout takes the diagram away.
	onDestroy(() => onclose());

	let { film, shot, index } = $derived(player);
	let trial = $derived(trials[shot.chapter]!);
	let hasFailed = $derived(trials.at(-1)!.verdict === 'failed');
	let scene = $derived.by(() => {
		const whole = { ...player.scene, isAsked };
		return isCauseHidden ? { ...whole, cluster: VIEWPOINTS.loaded!.incidentView(whole.cluster) } : whole;
	});
	/** A caption describes its shot's end, so the one before stays while time is running. */
	let told = $derived(scene.speed > 0 || scene.beat ? index - 1 : index);
	let isAtVerdict = $derived(film.shots[told + 1]?.chapter !== shot.chapter && trial.verdict !== 'tried');
	let isAtFailure = $derived(isAtVerdict && trial.verdict === 'failed');
	let seconds = $derived(Math.max(0, Math.floor((scene.now - trial.from) / 1000)));
	let action = $derived<'again' | 'pause' | 'play'>(player.isOver ? 'again' : player.isPlaying ? 'pause' : 'play');

	function step(by: -1 | 1): void {
		// The end of the film looks like its last shot, so a step back has to pass both.
		if (player.isOver && by < 0) player.step(-1);
		player.step(by);
	}
</script>

{#snippet control(name: IconName, label: string, onclick: () => void, isOff = false)}
	<button class="icon-button" aria-label={label} title={label} aria-disabled={isOff} {onclick}><Icon {name} /></button>
{/snippet}

<div id="test-show" role="group" aria-label={t.label}>
	<div class="bar">
		<p>
			<b>{t.title(shot.chapter + 1, hasFailed && trials.length > 1 ? undefined : trials.length)}</b><Coded
				text={film.chapters[shot.chapter]!.title}
			/>
		</p>
		{#if oninspect}<button class="wide" title={t.inspectWhat} onclick={oninspect}>{t.inspect}</button>{/if}
		<button class="wide" onclick={onclose}>{t.close}</button>
		<span class="slim">
			{#if oninspect}{@render control('terminal', t.inspect, oninspect)}{/if}
			{@render control('cross', t.close, onclose)}
		</span>
	</div>
	{@render children?.()}
	<div class="picture">
		<SceneDiagram
			{scene}
			language={settings.language}
			rate={player.isPlaying ? 1 : 0}
			asText={settings.asText}
			size={undefined}
		/>
		{#if scene.beat}<SlowMotionTag language={settings.language} />{/if}
	</div>
	<div class={['line', { failed: isAtFailure }]}>
		<span class="time">{t.elapsed(seconds)}</span>
		<!-- The list has said it all, so captions are only read out to somebody who steps through them. -->
		<p aria-live={player.isPlaying || player.isOver ? 'off' : 'polite'}>
			{#if isAtVerdict}<Icon name={isAtFailure ? 'cross' : 'check'} />{/if}
			<Coded text={film.shots[told]!.caption} />
			{#if isAtFailure}{@html report}{/if}
		</p>
		{#if hasFailed || !player.isPlaying}{@render control('step-back', t.earlier, () => step(-1), index === 0)}{/if}
		{@render control(action, t[action], () => player.toggle())}
		{#if hasFailed || !player.isPlaying}
			{@render control('step-forward', t.later, () => step(1), index === film.shots.length - 1)}
		{/if}
	</div>
</div>

<style>
	#test-show {
		container: show / inline-size;
		position: absolute;
		z-index: 7;
		inset: calc(-1 * var(--tabs-above, 0px)) 0 0;
		display: flex;
		flex-direction: column;
		border: 2px solid var(--solid);
		background: var(--paper);
	}

	/* The learner's own diagram and its line are about another cluster. */
	:global(#diagram:has(> #test-show) > :not(#test-show)) {
		visibility: hidden;
	}

	:global(:root:has(#test-show) #explanation) {
		display: none;
	}

	.bar,
	.line {
		display: flex;
		flex: none;
		align-items: center;
		gap: 0.25rem;
		padding-inline: 0.875rem 0.375rem;
		font-size: 0.9375rem;
		line-height: 1.3;
	}

	p {
		flex: 1;
		min-width: 0;
		padding-block: 0.125rem;
	}

	.bar {
		min-height: 2.375rem;
		background: var(--solid);
		color: var(--on-solid);
		forced-color-adjust: none;
	}

	.bar :global(:is(button, code)) {
		background: none;
		color: inherit;
	}

	.bar :global(button:focus-visible) {
		outline-color: var(--on-solid);
		outline-offset: -3px;
	}

	b {
		font-weight: 600;
	}

	.wide {
		min-height: var(--hit);
		padding-inline: 0.5rem;
		font-size: 0.875rem;
		text-decoration: underline;
		text-underline-offset: 0.2em;
		white-space: nowrap;
	}

	.slim {
		display: none;
	}

	.picture {
		position: relative;
		flex: 1;
		min-height: 0;
	}

	.line {
		min-height: 2.5rem;
		border-top: 1px solid var(--line);
		background: var(--panel);
		font-weight: 500;
	}

	.line p > :global(svg) {
		display: inline;
		color: var(--ok-ink);
		vertical-align: -0.15em;
	}

	.failed p,
	.failed p > :global(svg) {
		color: var(--bad-ink);
	}

	.time {
		min-width: 3.75em;
		color: var(--ink-2);
		font-size: 0.8125rem;
		font-variant-numeric: tabular-nums;
		white-space: nowrap;
	}

	[aria-disabled='true'] {
		opacity: 0.4;
	}

	@container show (width < 620px) {
		.bar,
		.line {
			gap: 0;
			padding-inline: 0.5rem 0;
			font-size: 0.8125rem;
		}

		.wide {
			display: none;
		}

		.slim {
			display: flex;
		}
	}
</style>
