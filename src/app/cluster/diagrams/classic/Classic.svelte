<!-- @component The standalone Swarm, as the page shows it: large, small or as text, from the facts of the cluster. -->
<script lang="ts">
	import { classicViewModel } from '../../../../core/view/classic-diagram.ts';
	import { classicTwin } from '../../../../core/view/classic-twin.ts';
	import type { DiagramProps } from '../diagram.ts';
	import { wholeSeconds } from '../diagram-props.ts';
	import ClassicDiagram from './ClassicDiagram.svelte';
	import Shown from '../frame/Shown.svelte';

	let { cluster, version, now, speed, playing, form, narrow, language, onpick, onmenu }: DiagramProps = $props();
	/** What has come to its end is shown a while longer. */
	let moment = $derived(wholeSeconds(now, speed));
	let view = $derived.by(() => {
		void version;
		return classicViewModel(cluster, moment);
	});
</script>

<Shown {form} {narrow} {onpick} twin={() => classicTwin(view, language)}>
	{#snippet drawn(size)}
		<ClassicDiagram {view} {now} {speed} {playing} {size} {language} onfocus={onpick} {onmenu} />
	{/snippet}
</Shown>
