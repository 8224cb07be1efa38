<!-- @component Ingress, as the page shows it: large, small or as text, from the facts of the cluster. -->
<script lang="ts">
	import { ingressView } from '../../core/view/ingress.ts';
	import { ingressTwin } from '../../core/view/twin.ts';
	import type { DiagramProps } from './diagram.ts';
	import LateIngress from './LateIngress.svelte';
	import { shapesOf } from './shapes.ts';
	import Shown from './Shown.svelte';

	let { cluster, version, now, speed, playing, form, narrow, language, machines, onpick, onmenu }: DiagramProps =
		$props();
	/** A request chosen from the list stays in view until a newer one comes. */
	let chosen = $state.raw<{ n: number; of: number } | undefined>();
	let view = $derived.by(() => {
		void version;
		return ingressView(cluster, shapesOf(machines), chosen?.of === cluster.requestCount ? chosen.n : undefined);
	});
</script>

<Shown {form} {narrow} {onpick} twin={() => ingressTwin(view, language)}>
	{#snippet drawn(size)}
		<LateIngress
			{view}
			{now}
			{speed}
			{playing}
			{size}
			{language}
			onfocus={onpick}
			{onmenu}
			onshow={(n) => (chosen = n === undefined ? undefined : { n, of: cluster.requestCount })}
		/>
	{/snippet}
</Shown>
