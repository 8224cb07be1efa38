<!--
	@component An interactive figure in a step. It simulates its own cluster, so it can't affect the lesson's cluster.
-->
<script lang="ts">
	import { isRemoteLesson } from '../../../routing/remote-lesson.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import Figure from '../../figure/Figure.svelte';
	import { FIGURE_TEXTS } from '../../figure/lazy.ts';
	import type { FigureBlock } from '../../figure/still.ts';

	let { block }: { block: FigureBlock } = $props();
	const { settings, lessonNav, course } = useApp();
	let { figure, still } = $derived(block);
	let { language } = $derived(settings);
	let words = $derived(FIGURE_TEXTS[language].current);
	/**
	 * The lesson's catalog entry, or undefined for a remote lesson. Only figures in this site's lessons can be embedded.
	 */
	let lesson = $derived(course.lessons.find(({ id }) => id === lessonNav.lesson?.id && !isRemoteLesson(id)));
</script>

{#if words}
	{#key language + JSON.stringify(figure)}
		<Figure {figure} {language} {words} {still} name={lesson && `${lesson.id}/${figure.id}`} />
	{/key}
{/if}
