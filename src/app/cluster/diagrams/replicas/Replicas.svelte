<!--
	@component Builds the Replicas diagram's view model from the cluster state, and renders it as a drawing or as text.
-->
<script lang="ts">
	import type { ClusterView } from '../../../../core/view/cluster.ts';
	import { lastDeadline } from '../../../../core/view/replicas/explained-task.ts';
	import { replicasView, type ReplicasViewModel } from '../../../../core/view/replicas/replicas.ts';
	import { replicasText } from '../../../../languages/narration/replicas-text.ts';
	import { veiledView } from '../../../../core/view/perspectives/veiled-view.ts';
	import type { DiagramProps } from '../diagram.ts';
	import ReplicasDiagram from './ReplicasDiagram.svelte';
	import { provideLastAction } from '../rows/last-action.svelte.ts';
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
		still,
		recent,
		subject,
		isAsked,
		hidesDiagnosis,
		hasTerminal = true,
		onpick,
		onmenu
	}: DiagramProps = $props();
	provideLastAction(() => ({ source, now, language, still, hidesWhy: isAsked }));
	let second = $derived(visitorsSecond({ cluster: source.cluster, now, speed, playing }));
	function viewOf(cluster: ClusterView): ReplicasViewModel {
		const model = replicasView(cluster, shapesOf(machines));
		// What `docker service ls` says only confuses somebody who hasn't seen a command yet.
		if (!hasTerminal) for (const service of model.services) service.counted = 0;
		// Hide the images when showing a manager's view of the cluster, because managers don't track which images each node
		// has.
		const details =
			images && cluster.seenBy === '' && (form === 'full' || form === 'text') ? IMAGES.current : undefined;
		return details ? details.withImages(model, cluster) : model;
	}
	let view = $derived.by(() => {
		void second;
		return viewOf(veiledView(source.cluster, isAsked || hidesDiagnosis));
	});
	let clusters = $derived(still?.frames);
	let frames = $derived(clusters?.map(viewOf));
	let moment = $derived(still?.moments[still.index]);
	let deadline = $derived(lastDeadline(view));
	/** The time for the text's countdowns. It only changes once a second, and only while there are any. */
	let countdownNow = $derived(now < deadline ? Math.floor(now / 1000) * 1000 : undefined);
</script>

<DrawingOrText
	{form}
	{narrow}
	{onpick}
	textAlternative={() => replicasText(view, language, { moment, subject, isAsked, hidesDiagnosis, now: countdownNow })}
>
	{#snippet drawn(size)}
		<ReplicasDiagram
			{view}
			{now}
			{speed}
			{playing}
			size={form === 'low' ? 'focus' : size}
			still={still && frames && { ...still, frames }}
			{recent}
			{subject}
			{isAsked}
			{hidesDiagnosis}
			{language}
			onfocus={onpick}
			{onmenu}
		/>
	{/snippet}
</DrawingOrText>
