<!-- @component Replicas, as the page shows them: large, small or as text, from the facts of the cluster. -->
<script lang="ts">
	import { replicasView } from '../../../../core/view/replicas.ts';
	import { replicasTwin } from '../../../../core/view/twin.ts';
	import type { DiagramProps } from '../diagram.ts';
	import ReplicasDiagram from './ReplicasDiagram.svelte';
	import { shapesOf } from '../shapes.ts';
	import { IMAGES } from '../parts.ts';
	import { visitorsSecond } from '../../../../core/view/visitors-second.ts';
	import Shown from '../frame/Shown.svelte';

	let {
		cluster,
		version,
		now,
		speed,
		playing,
		form,
		narrow,
		language,
		machines,
		images = false,
		onpick,
		onmenu
	}: DiagramProps = $props();
	let second = $derived.by(() => {
		void version;
		return visitorsSecond({ cluster, now, speed, playing });
	});
	let view = $derived.by(() => {
		void [version, second];
		const model = replicasView(cluster, shapesOf(machines));
		// Managers don't know what's on the disks.
		const details = images && cluster.seenBy === '' && (form === 'full' || form === 'text') ? IMAGES.now : undefined;
		return details ? { ...model, images: details.imagesView(cluster) } : model;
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
