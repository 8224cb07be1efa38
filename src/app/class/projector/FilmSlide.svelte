<!-- @component A lesson's film. It waits at each prediction, and the clicker ends the wait or goes from step to step. -->
<script lang="ts">
	import { onMount, untrack } from 'svelte';
	import { pageLanguageOf } from '../../../core/locale/languages.ts';
	import LessonFilm from '../../course/watch/LessonFilm.svelte';
	import { Screening } from '../../course/watch/screening.svelte.ts';
	import { WATCH_TEXTS } from '../../course/watch/texts.ts';
	import { writeRoute } from '../../routing/route.ts';
	import { altShortcut } from '../../ui/dom/keyboard.ts';
	import { useProjection } from './projection.svelte.ts';
	import type { SlideOf } from './slides.ts';

	let { slide }: { slide: SlideOf<'watch'> } = $props();
	const projection = useProjection();
	const { show } = projection;
	const { lesson, steps } = untrack(() => slide);
	const t = WATCH_TEXTS[pageLanguageOf(lesson.language)];
	const screening = new Screening(lesson, { first: 0, last: steps.length - 1 }, show.click);

	$effect(() => {
		if (screening.player) screening.player.isPatient = true;
	});

	// The slide's `click` is the film's step, so that the address and the bar can both show it and set it.
	$effect(() => {
		const { click } = show;
		untrack(() => click !== screening.step && screening.goTo(click));
	});
	$effect(() => {
		const { step } = screening;
		untrack(() => step !== show.click && (show.click = step));
	});

	onMount(() => {
		const stopIntercepting = show.intercept((by) => {
			const isAsking = by > 0 && screening.player?.hold !== undefined;
			if (isAsking) screening.player!.choose();
			return isAsking;
		});
		return () => {
			stopIntercepting();
			screening.close();
		};
	});

	function tryStep(): void {
		projection.interruption = writeRoute({ page: 'lesson', lesson: lesson.id, step: steps[screening.step]!.id });
	}
</script>

<svelte:window onkeydown={(event) => altShortcut(event) === 'P' && screening.player?.toggle()} />

<LessonFilm {screening} ending="">
	<button class="button" title={t.tryWhat} onclick={tryStep}>{t.try}</button>
</LessonFilm>
