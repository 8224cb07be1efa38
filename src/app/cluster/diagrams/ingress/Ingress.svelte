<!-- @component Ingress, as the page shows it: large, small or as text, from the facts of the cluster. -->
<script lang="ts">
	import { ingressTwin } from '../../../../core/view/ingress-twin.ts';
	import { ingressView } from '../../../../core/view/ingress.ts';
	import type { DiagramProps } from '../diagram.ts';
	import Shown from '../frame/Shown.svelte';
	import { shapesOf } from '../shapes.ts';
	import IngressDiagram from './IngressDiagram.svelte';

	let { cluster, version, now, speed, playing, form, narrow, language, machines, onpick, onmenu }: DiagramProps =
		$props();
	/** What was chosen from the list stays in view until the learner sends a request or begins a step. */
	let chosen = $state.raw<{ key: string; when: string } | undefined>();
	const when = (): string => `${cluster.step.number} ${cluster.requestCount}`;
	let view = $derived.by(() => {
		void version;
		return ingressView(cluster, shapesOf(machines), chosen?.when === when() ? chosen.key : undefined);
	});
</script>

<Shown {form} {narrow} {onpick} twin={() => ingressTwin(view, language)}>
	{#snippet drawn(size)}
		<IngressDiagram
			{view}
			{now}
			{speed}
			{playing}
			{size}
			{language}
			onfocus={onpick}
			{onmenu}
			onshow={(key) => (chosen = { key, when: when() })}
		/>
	{/snippet}
</Shown>
