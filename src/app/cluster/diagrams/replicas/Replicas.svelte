<!--
	@component Builds the Replicas diagram's view model from the cluster state, and renders it as a drawing or as text.
-->
<script lang="ts">
	import { replicasView } from '../../../../core/view/replicas/replicas.ts';
	import { replicasText } from '../../../../languages/narration/text-alternative.ts';
	import type { DiagramProps } from '../diagram.ts';
	import ReplicasDiagram from './ReplicasDiagram.svelte';
	import { shapesOf } from '../shapes.ts';
	import { IMAGES } from '../lazy.ts';
	import { visitorsSecond } from '../../../../core/view/requests/redraw-key.ts';
	import DrawingOrText from '../frame/DrawingOrText.svelte';

	let {
		source,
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
	let second = $derived(visitorsSecond({ cluster: source.cluster, now, speed, playing }));
	let view = $derived.by(() => {
		void second;
		const model = replicasView(source.cluster, shapesOf(machines));
		// Hide the images when showing a manager's view of the cluster, because managers don't track which images each node
		// has.
		const details =
			images && source.cluster.seenBy === '' && (form === 'full' || form === 'text') ? IMAGES.current : undefined;
		return details ? details.withImages(model, source.cluster) : model;
	});
</script>

<DrawingOrText {form} {narrow} {onpick} textAlternative={() => replicasText(view, language)}>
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
</DrawingOrText>
