<!-- @component One of the two live thumbnails beside the tour's main diagram. -->
<script lang="ts">
	import { providePanelSizes, Size } from '../../../cluster/diagrams/frame/size.svelte.ts';
	import LiveDiagram from '../../../cluster/views/LiveDiagram.svelte';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import type { TourDiagram } from './still.ts';

	let { session, name }: { session: Session; name: TourDiagram } = $props();
	const place = new Size();
	providePanelSizes(() => place);
	const drawn = () => session.selection.still?.cluster ?? session.facts.clusterWith('traffic');
</script>

<div use:place.observe>
	{#if place.width > 0}<LiveDiagram {session} {name} form="peek" narrow={false} {drawn} onmenu={() => {}} />{/if}
</div>

<style>
	div {
		height: 100%;
	}
</style>
