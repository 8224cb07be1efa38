<!-- @component A lesson's film with its predictions and its controls. It shows the lesson's title while it's being made. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import { pageLanguageOf } from '../../../core/locale/languages.ts';
	import Controls from '../../cluster/film/Controls.svelte';
	import { TERMINAL_ROWS } from '../../cluster/film/film.ts';
	import Screen from '../../cluster/film/Screen.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import Coded from '../../ui/widgets/Coded.svelte';
	import type { Screening } from './screening.svelte.ts';
	import { WATCH_TEXTS } from './texts.ts';

	interface Props {
		screening: Screening;
		only?: 'diagram' | 'terminal' | undefined;
		/** The line below the last caption. */
		ending: string;
		/** The buttons that lead out of the film. */
		children: Snippet;
	}

	let { screening, only, ending, children }: Props = $props();
	const settings = useSettings();
	let t = $derived(WATCH_TEXTS[settings.language]);
	let { player, lesson, failure } = $derived(screening);
	let hold = $derived(player?.hold);
	let answers = $derived((!player?.scene.pending && player?.shot.answers) || []);
	let [answer] = $derived(answers);
	let height = $state(innerHeight);
	/** The heights that the terminal needs for all its rows, and to stay below a question's choices, in px. */
	const ROOMY = 520;
	const TALL = 660;
	let hasTerminal = $derived(only !== 'diagram' && player?.shot.command !== undefined && (!hold || height >= TALL));
	let rows = $derived(!hasTerminal ? 0 : height < 330 ? 2 : height < ROOMY ? 3 : TERMINAL_ROWS);
	/** The seconds before a hold runs out at which the countdown appears. */
	const COUNTDOWN_S = 10;
	let seconds = $derived(player && hold ? Math.ceil((hold.ms - player.held) / player.speed / 1000) : Infinity);
	let root: HTMLElement;

	function choose(choice?: string): void {
		// The button is about to go, so keep the focus in the film.
		root.focus();
		player!.choose(choice);
	}
</script>

<div
	class={['film', { roomy: height >= ROOMY }]}
	tabindex="-1"
	lang={lesson.language}
	data-watch={failure ? 'failed' : !player ? 'loading' : player.isOver ? 'end' : hold ? 'question' : 'film'}
	data-playing={player?.isPlaying ?? false}
	bind:clientHeight={height}
	bind:this={root}
>
	{#if player && !failure}
		<Screen
			scene={player.scene}
			language={pageLanguageOf(lesson.language)}
			rate={player.isPlaying ? player.speed : 0}
			asText={settings.asText}
			hasDiagram={only !== 'terminal'}
			isAnnounced
			{rows}
		>
			{#if hold}
				<div class="choices" role="group" aria-label={t.question}>
					{#each hold.choices as choice, i (i)}
						<button class="button" onclick={() => choose(choice)}><span><Coded text={choice} /></span></button>
					{/each}
					<button class="button ghost" onclick={() => choose()}>
						{seconds <= COUNTDOWN_S && player.isPlaying && !player.isPatient ? t.goingOn(seconds) : t.skip}
					</button>
				</div>
			{/if}
			<p class={['aside', { 'visually-hidden': !player.shot.answers && !player.isOver }]} role="status">
				{#if answer !== undefined}
					{const isRight = $derived(answers.includes(player.choice ?? ''))}
					{const all = $derived(answers.join(' / '))}
					{#if isRight}<Icon name="check" />{/if}
					<Coded text={isRight ? t.right(all) : t.answer(all)} />
				{/if}
				{#if player.isOver}<strong>{ending}</strong>{/if}
			</p>
		</Screen>
		<Controls {player}>{@render children()}</Controls>
	{:else}
		<div class="card">
			<h2>{lesson.title}</h2>
			<p><Coded text={lesson.summary} /></p>
			{#if failure}<p class="note bad" role="alert">{t.failed(failure)}</p>
			{:else}<p class="aside" role="status">{t.preparing}</p>{/if}
			<div class="choices">{@render children()}</div>
		</div>
	{/if}
</div>

<style>
	.film {
		display: flex;
		flex: 1;
		flex-direction: column;
		min-width: 0;
		min-height: 0;
		outline: none;
	}

	/* On a phone, commands and errors take several rows each. */
	.roomy {
		--spare-rows: 4;
		--command-rows: 4;
	}

	.choices {
		display: flex;
		flex-wrap: wrap;
		justify-content: center;
		gap: 0.375rem;
	}

	[role='group'] .button {
		height: auto;
		padding-block: 0.25em;
		font-size: max(0.8125rem, 0.8em);
		white-space: normal;
	}

	.aside {
		min-height: 1lh;
		margin: 0;
		color: var(--ink-2);
		font-size: max(0.8125rem, 0.8em);
	}

	.aside :global(svg) {
		display: inline-block;
		color: var(--ok-ink);
		vertical-align: -0.15em;
	}

	.aside strong {
		display: block;
		color: var(--ink);
	}

	.card {
		display: grid;
		flex: 1;
		place-content: center;
		gap: 1rem;
		padding: 1rem;
		background: var(--paper);
		font-size: 1.125rem;
		text-align: center;
	}

	.card > * {
		max-width: 36em;
	}

	h2 {
		font-size: 1.5em;
	}
</style>
