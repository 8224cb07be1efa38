<!--
	@component The drawing that Replicas, Raft and Ingress share. It has the lines of a split and the visitors, and the view
	draws the rest.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import type { ReplicasViewModel } from '../../../../core/view/replicas/replicas.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import type { DrawingProps } from '../diagram-props.ts';
	import Drawing from '../frame/Drawing.svelte';
	import type { Frame } from './frame.ts';
	import type { RowSpace } from './row-space.svelte.ts';
	import SplitLine from './SplitLine.svelte';
	import Visitors from './Visitors.svelte';

	interface Props extends Pick<DrawingProps<unknown>, 'onfocus' | 'onmenu'> {
		view: 'replicas' | 'raft' | 'ingress';
		/** A description of the picture, for screen readers. */
		sentence: string;
		space: RowSpace;
		frame: Frame;
		/** The drawing's height, if it's greater than the frame's. */
		height?: number;
		cluster: ReplicasViewModel;
		texts: ClusterTexts;
		children: Snippet;
		/** HTML to put on top of the drawing. */
		overlay?: Snippet;
	}

	let {
		view,
		sentence,
		space,
		frame,
		height = 0,
		cluster,
		texts,
		onfocus,
		onmenu,
		children,
		overlay
	}: Props = $props();
</script>

<div class="rows {view}" use:space.available.observe use:space.motion.observe>
	<Drawing
		name={texts[view].name}
		{sentence}
		width={frame.width}
		height={Math.max(frame.height, height)}
		zoom={space.box.zoom}
		peek={false}
		{onfocus}
		{onmenu}
	>
		{#each frame.splits as split (split.side)}<SplitLine {split} seq={cluster.splitSeq} {texts} />{/each}
		{@render children()}
	</Drawing>
	{@render overlay?.()}
	<Visitors view={cluster} space={space.available.width} {texts} {onfocus} {onmenu} />
</div>

<style>
	.rows {
		position: relative;
	}

	.rows > :global(svg) {
		display: block;
	}
</style>
