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
	let view = $derived.by(() => {
		void version;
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
