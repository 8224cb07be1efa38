<!-- @component What discovery holds, as the page shows it: large, small or as text, from the facts of the cluster. -->
<script lang="ts">
	import { discoveryViewModel } from '../../../../core/view/classic-discovery.ts';
	import { discoveryTwin } from '../../../../core/view/classic-twin.ts';
	import type { DiagramProps } from '../diagram.ts';
	import { wholeSeconds } from '../diagram-props.ts';
	import DiscoveryPane from './DiscoveryPane.svelte';
	import Shown from '../frame/Shown.svelte';

	let { cluster, version, now, speed, form, narrow, language, onpick }: DiagramProps = $props();
	/** What is left of a life is said in whole seconds. */
	let moment = $derived(wholeSeconds(now, speed));
	let view = $derived.by(() => {
		void version;
		return discoveryViewModel(cluster.classic, moment);
	});
</script>

<Shown {form} {narrow} {onpick} twin={() => discoveryTwin(view, language)}>
	{#snippet drawn(size)}
		<DiscoveryPane {view} {size} {language} onfocus={onpick} />
	{/snippet}
</Shown>
