<!-- @component Shows one request timeline for each site that has simulated visitors. -->
<script lang="ts">
	import type { ReplicasViewModel } from '../../../../core/view/replicas/replicas.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import type { DrawingProps } from '../diagram-props.ts';
	import VisitorsStrip from './VisitorsStrip.svelte';

	interface Props extends Pick<DrawingProps<Pick<ReplicasViewModel, 'visitors'>>, 'view' | 'onfocus' | 'onmenu'> {
		/** The diagram's width. */
		space: number;
		texts: ClusterTexts;
	}

	let { view, space, texts, onfocus, onmenu }: Props = $props();
	let nameLength = $derived(Math.max(...view.visitors.map(({ site }) => site.length)));
</script>

{#each view.visitors as strip (strip.site)}
	<VisitorsStrip {strip} {space} {nameLength} isNamed={view.visitors.length > 1} {texts} {onfocus} {onmenu} />
{/each}
