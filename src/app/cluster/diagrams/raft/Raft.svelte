<!-- @component Raft, as the page shows it: large, small or as text, from the facts of the cluster. -->
<script lang="ts">
	import { raftView } from '../../../../core/view/raft.ts';
	import { raftTwin } from '../../../../core/view/twin.ts';
	import type { DiagramProps } from '../diagram.ts';
	import { shapesOf } from '../shapes.ts';
	import RaftDiagram from './RaftDiagram.svelte';
	import Shown from '../frame/Shown.svelte';

	let {
		cluster,
		version,
		now,
		speed,
		playing,
		form,
		narrow,
		language,
		machines,
		log = false,
		beliefs = false,
		onpick,
		onmenu
	}: DiagramProps = $props();
	/** Entries a picture has room for at most, and a table. */
	const SHOWN = { picture: 5, table: 50 } as const;
	/** Newest entry in view, where it is not the newest there is. */
	let to = $state<number | undefined>();
	let view = $derived.by(() => {
		void version;
		const window = form === 'text' ? { count: SHOWN.table } : { count: SHOWN.picture, ...(to !== undefined && { to }) };
		return raftView(cluster, shapesOf(machines), window);
	});
</script>

<Shown {form} {narrow} {onpick} twin={() => raftTwin(view, language)}>
	{#snippet drawn(size)}
		<RaftDiagram
			{view}
			{now}
			{speed}
			{playing}
			{size}
			{language}
			{log}
			{beliefs}
			onlog={(wanted) => (to = wanted)}
			onfocus={onpick}
			{onmenu}
		/>
	{/snippet}
</Shown>
