<!--
	@component Builds the Networks diagram's view model from the cluster state, and renders it as a drawing or as text.
-->
<script lang="ts">
	import { networksText } from '../../../../languages/narration/networks-text.ts';
	import { networksView } from '../../../../core/view/networks.ts';
	import { visitorsStrips } from '../../../../core/view/requests/visitors.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import { availableSpace } from '../frame/size.svelte.ts';
	import Visitors from '../rows/Visitors.svelte';
	import { visitorsSecond } from '../../../../core/view/requests/redraw-key.ts';
	import type { DiagramProps } from '../diagram.ts';
	import { shapesOf } from '../shapes.ts';
	import DrawingOrText from '../frame/DrawingOrText.svelte';
	import NetworksDiagram from './NetworksDiagram.svelte';

	let { source, now, speed, playing, form, narrow, language, machines, subject, onpick, onmenu }: DiagramProps =
		$props();
	let view = $derived(networksView(source.cluster, shapesOf(machines)));
	const space = availableSpace('focus', 390, 0);
	let second = $derived(visitorsSecond({ cluster: source.cluster, now, speed, playing }));
	let visitors = $derived.by(() => {
		void second;
		return visitorsStrips(source.cluster);
	});
</script>

<DrawingOrText {form} {narrow} {onpick} textAlternative={() => networksText(view, language)}>
	{#snippet drawn(size)}
		{#if size !== 'peek' && visitors.length > 0}
			<div {@attach space.observe}>
				<Visitors view={{ visitors }} space={space.width} texts={CLUSTER_TEXTS[language]} onfocus={onpick} {onmenu} />
			</div>
		{/if}
		<NetworksDiagram {view} {now} {speed} {playing} {size} {language} {subject} onfocus={onpick} {onmenu} />
	{/snippet}
</DrawingOrText>
