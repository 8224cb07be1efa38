<!-- @component How Swarm finds a node, as the page shows it: large, small or as text, from the facts of the cluster. -->
<script lang="ts">
	import { scheduleViewModel } from '../../../../core/view/classic-schedule.ts';
	import { scheduleTwin } from '../../../../core/view/classic-twin.ts';
	import type { DiagramProps } from '../diagram.ts';
	import ScheduleDiagram from './ScheduleDiagram.svelte';
	import Shown from '../frame/Shown.svelte';

	let { cluster, version, now, speed, playing, form, narrow, language, onpick, onmenu }: DiagramProps = $props();
	/** A decision chosen from the list stays in view until a newer one comes. */
	let chosen = $state.raw<{ seq: number; of: number } | undefined>();
	let view = $derived.by(() => {
		void version;
		const { classic } = cluster;
		return scheduleViewModel(classic, chosen?.of === classic.decisionCount ? chosen.seq : undefined);
	});
</script>

<Shown {form} {narrow} {onpick} twin={() => scheduleTwin(view, language)}>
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
			onshow={(seq) => (chosen = { seq, of: cluster.classic.decisionCount })}
		/>
	{/snippet}
</Shown>
