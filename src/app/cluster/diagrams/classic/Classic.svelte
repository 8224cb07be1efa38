<!--
	@component Builds the standalone Swarm diagram's view model from the cluster state, and renders it as a drawing or as
	text.
-->
<script lang="ts">
	import { classicViewModel } from '../../../../core/view/classic/architecture.ts';
	import { classicText } from '../../../../languages/narration/classic-text.ts';
	import type { DiagramProps } from '../diagram.ts';
	import { coarseTime } from '../diagram-props.ts';
	import ClassicDiagram from './ClassicDiagram.svelte';
	import DrawingOrText from '../frame/DrawingOrText.svelte';

	let { source, now, speed, playing, form, narrow, language, onpick, onmenu }: DiagramProps = $props();
	/** The view model depends on the time, because finished requests stay visible for a while. */
	let moment = $derived(coarseTime(now, speed));
	let view = $derived(classicViewModel(source.cluster, moment));
</script>

<DrawingOrText {form} {narrow} {onpick} textAlternative={() => classicText(view, language)}>
	{#snippet drawn(size)}
		<ClassicDiagram {view} {now} {speed} {playing} {size} {language} onfocus={onpick} {onmenu} />
	{/snippet}
</DrawingOrText>
