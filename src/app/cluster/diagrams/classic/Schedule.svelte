<!--
	@component Builds the view model of standalone Swarm's scheduler from the cluster state, and renders it as a drawing
	or as text.
-->
<script lang="ts">
	import { scheduleViewModel } from '../../../../core/view/classic/schedule.ts';
	import { scheduleText } from '../../../../languages/narration/classic-text.ts';
	import type { DiagramProps } from '../diagram.ts';
	import ScheduleDiagram from './ScheduleDiagram.svelte';
	import DrawingOrText from '../frame/DrawingOrText.svelte';

	let { source, now, speed, playing, form, narrow, language, onpick, onmenu }: DiagramProps = $props();
	/**
	 * The scheduling decision that the user selected from the list. It's shown until the scheduler makes a new decision.
	 */
	let chosen = $state.raw<{ seq: number; of: number } | undefined>();
	let view = $derived.by(() => {
		const { classic } = source.cluster;
		return scheduleViewModel(classic, chosen?.of === classic.decisionCount ? chosen.seq : undefined);
	});
</script>

<DrawingOrText {form} {narrow} {onpick} textAlternative={() => scheduleText(view, language)}>
	{#snippet drawn(size)}
		<ScheduleDiagram
			{view}
			{now}
			{speed}
			{playing}
			{size}
			{language}
			onfocus={onpick}
			{onmenu}
			onshow={(seq) => (chosen = { seq, of: source.cluster.classic.decisionCount })}
		/>
	{/snippet}
</DrawingOrText>
