<!-- @component Says what a control does, and shows the command that it'll type. -->
<script lang="ts">
	import type { Move } from '../../../../core/view/move.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import type { Box } from '../layout/boxes.ts';
	import type { Play, Preview } from './play.ts';

	interface Props {
		id?: string;
		move: Move;
		play: Play;
		/** The control's box in the drawing, which is `width` wide and enlarged by `zoom`. */
		at: Box;
		width: number;
		zoom: number;
		/** True if the control has to be tapped once more. */
		isWaiting?: boolean;
		/** What the control has just typed. */
		ran?: Preview | undefined;
		texts: ClusterTexts;
	}

	let { id, move, play, at, width, zoom, isWaiting = false, ran, texts }: Props = $props();
	/** The room that the tip needs above its control, in px. */
	const HEIGHT = 56;
	let preview = $derived(ran ?? play.preview?.(move));
	let label = $derived.by(() => {
		const { play: t } = texts;
		if (!ran) return isWaiting && preview ? t.tapAgain(t.move(move)) : t.move(move);
		return move.kind === 'scale' || move.kind === 'request' ? t.ran : t.ranOwn;
	});
	let middle = $derived(at.x + at.width / 2);
	// Above a service's buttons is its count, which they change.
	let isAbove = $derived(at.y * zoom >= HEIGHT && move.kind !== 'scale');
</script>

<!-- The tip moves left by the share of the width that lies left of its control, so it never leaves the drawing. -->
<p
	{id}
	class="tip"
	role="tooltip"
	style:opacity={play.isSlow ? 0 : undefined}
	style:left="{middle * zoom}px"
	style:top="{(isAbove ? at.y - 6 : at.y + at.height + 6) * zoom}px"
	style:max-width="{width * zoom - 12}px"
	style:translate="{(-100 * middle) / width}% {isAbove ? -100 : 0}%"
>
	<!-- Screen readers have the control's name already. -->
	<span aria-hidden={!preview?.obstacle && label === texts.play.move(move)}>{preview?.obstacle ?? label}</span>
	{#if preview}<code>{preview.machine ?? ''}$ {preview.command}</code>{/if}
</p>

<style>
	.tip {
		position: absolute;
		z-index: 5;
		display: grid;
		width: max-content;
		margin: 0;
		padding: 4px 8px;
		border-radius: 4px;
		background: var(--solid);
		color: var(--on-solid);
		font-size: 12px;
		line-height: 1.4;
		pointer-events: none;
	}

	code {
		padding: 0;
		border: 0;
		background: none;
		color: inherit;
		font: 600 12px/1.4 var(--mono);
		overflow-wrap: anywhere;
	}
</style>
