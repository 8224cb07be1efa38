<!-- @component Replicas, as the page shows them: large, small or as text, from the facts of the cluster. -->
<script lang="ts">
	import { replicasView } from '../../core/view/replicas.ts';
	import { replicasTwin } from '../../core/view/twin.ts';
	import type { DiagramProps } from './diagram.ts';
	import ReplicasDiagram from './ReplicasDiagram.svelte';
	import { shapesOf } from './shapes.ts';
	import Shown from './Shown.svelte';

	let { cluster, version, now, speed, playing, form, narrow, language, machines, onpick, onmenu }: DiagramProps =
		$props();
	/** Visitors who are served aren't news, so `version` stays. Their strip moves on once per real second. */
	let second = $derived.by(() => {
		void version;
		if (cluster.visitors.size === 0) return 0;
		return playing ? Math.floor(now / (1000 * Math.max(1, speed))) : now;
	});
	let view = $derived.by(() => {
		void [version, second];
		return replicasView(cluster, shapesOf(machines));
	});
</script>

<Shown {form} {narrow} {onpick} twin={() => replicasTwin(view, language)}>
	{#snippet drawn(size)}
		<ReplicasDiagram
			{view}
			{now}
			{speed}
			{playing}
			{size}
			isLow={form === 'low'}
			{language}
			onfocus={onpick}
			{onmenu}
		/>
	{/snippet}
</Shown>
