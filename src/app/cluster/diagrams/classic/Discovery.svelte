<!--
	@component Builds the Discovery diagram's view model from the cluster state, and renders it as a drawing or as text.
-->
<script lang="ts">
	import { discoveryViewModel } from '../../../../core/view/classic/discovery.ts';
	import { discoveryText } from '../../../../languages/narration/classic-text.ts';
	import type { DiagramProps } from '../diagram.ts';
	import { coarseTime } from '../diagram-props.ts';
	import DiscoveryDiagram from './DiscoveryDiagram.svelte';
	import DrawingOrText from '../frame/DrawingOrText.svelte';

	let { source, now, speed, form, narrow, language, onpick, onmenu }: DiagramProps = $props();
	/** A rounded time is enough, because the remaining TTLs are shown in whole seconds. */
	let moment = $derived(coarseTime(now, speed));
	let view = $derived(discoveryViewModel(source.cluster, moment));
</script>

<DrawingOrText {form} {narrow} {onpick} textAlternative={() => discoveryText(view, language)}>
	{#snippet drawn(size)}
		<DiscoveryDiagram {view} {speed} {size} {language} onfocus={onpick} {onmenu} />
	{/snippet}
</DrawingOrText>
