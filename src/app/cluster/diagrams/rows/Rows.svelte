<!--
	@component The drawing that Replicas, Raft and Ingress share. It has the last action, the lines of a split, the visitors,
	the controls and the margin, and the view draws the rest.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import type { ReplicasViewModel } from '../../../../core/view/replicas/replicas.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import type { DrawingProps } from '../diagram-props.ts';
	import Drawing from '../frame/Drawing.svelte';
	import type { Box } from '../layout/boxes.ts';
	import CommandTip from '../play/CommandTip.svelte';
	import { rowControls, type Control } from '../play/controls.ts';
	import Controls from '../play/Controls.svelte';
	import Margin from '../play/Margin.svelte';
	import { Pointed } from '../play/pointing.svelte.ts';
	import type { Frame, FrameRow } from './frame.ts';
	import { useLastAction } from './last-action.svelte.ts';
	import LastAction from './LastAction.svelte';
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
		/** The view's own controls. */
		controls?: readonly Control[];
		/** Returns the tasks that the view has drawn, for a prediction about a replica. */
		tasks?: () => (Box & { name: string })[];
		/** Gets the key of the control that's pointed at, or ''. */
		children: Snippet<[control: string]>;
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
		controls: own = [],
		tasks = () => [],
		onfocus,
		onmenu,
		children,
		overlay
	}: Props = $props();
	let { play } = $derived(space);
	const tip = $props.id();
	const pointed = new Pointed();
	const isFeatured = ({ node }: FrameRow): boolean => play!.showsSwitches ?? (view === 'raft' && node.mark.leader);
	let controls = $derived(
		play ? [...own, ...rowControls(frame, isFeatured)].filter(({ move }) => play.offers(move.kind)) : []
	);
	let control = $derived(controls.find(({ key }) => key === pointed.control));
	let margin = $derived(play?.margin);
	const action = useLastAction();
</script>

<div
	class="rows {view}"
	{@attach space.available.observe}
	{@attach space.motion.observe}
	{@attach play && pointed.watch}
>
	<Drawing
		name={texts[view].name}
		sentence={action?.after(sentence) ?? sentence}
		width={frame.width}
		height={Math.max(frame.height, height)}
		zoom={space.box.zoom}
		peek={false}
		hasRows
		{onfocus}
		{onmenu}
	>
		<LastAction {frame} />
		{#each frame.splits as split (split.side)}<SplitLine {split} seq={cluster.splitSeq} {texts} />{/each}
		{@render children(pointed.control)}
		{#if play}<Controls {controls} {frame} {play} {pointed} {tip} {texts} />{/if}
		{#if margin}
			<Margin
				{margin}
				{frame}
				tasks={margin.replicas.size > 0 ? tasks() : []}
				{texts}
				onchoose={(index) => play!.choose?.(index)}
			/>
		{/if}
	</Drawing>
	{#if play && control}
		<CommandTip
			id={tip}
			move={control.move}
			{play}
			at={control}
			width={frame.width}
			zoom={space.box.zoom}
			isWaiting={pointed.isFirstTouch}
			ran={pointed.ran}
			{texts}
		/>
	{/if}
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
