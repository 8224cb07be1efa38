<!-- @component Networks, as the page shows them: large, small or as text, from the facts of the cluster. -->
<script lang="ts">
	import { networksTwin } from '../../../core/view/networks-twin.ts';
	import { networksView } from '../../../core/view/networks.ts';
	import type { DiagramProps } from '../diagram.ts';
	import { shapesOf } from '../shapes.ts';
	import Shown from '../Shown.svelte';
	import NetworksDiagram from './NetworksDiagram.svelte';

	let { cluster, version, now, speed, playing, form, narrow, language, machines, onpick, onmenu }: DiagramProps =
		$props();
	let view = $derived.by(() => {
		void version;
		return networksView(cluster, shapesOf(machines));
	});
</script>

<Shown {form} {narrow} {onpick} twin={() => networksTwin(view, language)}>
	{#snippet drawn(size)}
		<NetworksDiagram {view} {now} {speed} {playing} {size} {language} onfocus={onpick} {onmenu} />
	{/snippet}
</Shown>
