<!-- @component The open lesson's film, in the place of the lesson and its cluster. -->
<script lang="ts">
	import { onMount } from 'svelte';
	import { handleFilmKey } from '../../cluster/film/keys.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import LessonFilm from './LessonFilm.svelte';
	import type { LessonWatch } from './lesson-watch.svelte.ts';
	import { WATCH_TEXTS } from './texts.ts';

	interface Props {
		/** Set in an embed. `view` is the part of the cluster that its author has chosen. */
		embed?: { isReadOnly: boolean; isSeen: boolean; view: string };
	}

	let { embed }: Props = $props();
	const { lessonNav, settings } = useApp();
	// The parent renders this component anew for each `Watching`.
	const watch = lessonNav.watch as LessonWatch;
	let t = $derived(WATCH_TEXTS[settings.language]);
	let { screening } = $derived(watch);
	let { player, lesson } = $derived(screening);
	let challenge = $derived(player?.isOver && lesson.steps[watch.nextStep]?.challenge ? watch.nextStep : undefined);
	let root: HTMLElement;

	$effect(() => {
		if (player) player.isSeen = embed?.isSeen ?? true;
	});

	// The Watch button had the focus, and has just been replaced. An embed must leave the host page's focus alone.
	onMount(() => void (!embed && root.focus()));
</script>

<svelte:window onkeydowncapture={(event) => player && handleFilmKey(event, player)} />

<section id="lesson" tabindex="-1" aria-label={t.title(lesson.title)} bind:this={root}>
	{#if !embed}<h1 class="visually-hidden">{t.title(lesson.title)}</h1>{/if}
	<LessonFilm
		{screening}
		only={embed?.view === 'diagram' || embed?.view === 'terminal' ? embed.view : undefined}
		ending={challenge !== undefined && !embed?.isReadOnly ? t.challenge(lesson.steps[challenge]!.title) : t.end}
	>
		{#if !embed?.isReadOnly}
			<button class={['button', { primary: player?.isOver }]} title={t.tryWhat} onclick={() => void watch.tryStep()}>
				{challenge === undefined ? t.try : t.tryChallenge}
			</button>
		{/if}
		{#if !embed}
			<button class="icon-button" aria-label={t.exit} title={t.exitWhat} onclick={() => void watch.exit()}>
				<Icon name="cross" />
			</button>
		{/if}
	</LessonFilm>
</section>

<style>
	section {
		display: flex;
		flex: 1;
		min-width: 0;
		outline: none;
	}
</style>
