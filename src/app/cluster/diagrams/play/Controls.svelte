<!-- @component Draws the controls on the rows. Most only appear while their machine or service is pointed at. -->
<script lang="ts">
	import { MediaQuery } from 'svelte/reactivity';
	import type { Move } from '../../../../core/view/move.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import { ICONS } from '../../../ui/icons/icons.ts';
	import type { Box } from '../layout/boxes.ts';
	import { translate } from '../motion.ts';
	import type { Frame } from '../rows/frame.ts';
	import type { Control } from './controls.ts';
	import type { Play } from './play.ts';
	import type { Pointed } from './pointing.svelte.ts';
	import { pressKeys } from './press-keys.ts';

	interface Props {
		controls: readonly Control[];
		frame: Frame;
		play: Play;
		pointed: Pointed;
		/** The ID of the element that shows the command. */
		tip: string;
		texts: ClusterTexts;
	}

	let { controls, frame, play, pointed, tip, texts }: Props = $props();
	/** How far a control can be missed, in px. */
	const REACH = 3;
	/** The width of a power switch for a finger. It extends to the left, where no other control is. */
	const FOR_FINGER = 44;
	const isCoarse = new MediaQuery('(pointer: coarse)');

	function hitOf({ move, width, height }: Control): Box {
		const row = move.kind === 'power' && isCoarse.current && frame.columns === 1 ? frame.rows[0] : undefined;
		if (!row) return { x: -REACH, y: -REACH, width: width + 2 * REACH, height: height + 2 * REACH };
		const tall = Math.max(height + 2 * REACH, Math.min(FOR_FINGER, row.height));
		return { x: width + REACH - FOR_FINGER, y: (height - tall) / 2, width: FOR_FINGER, height: tall };
	}

	function iconOf(move: Move): string | undefined {
		if (move.kind === 'scale') return move.to > move.from ? ICONS.add : 'M3 8h10';
		if (move.kind === 'split') return 'M14 3.5 5.6 9.8M14 12.5 5.6 6.2M4 3a2 2 0 1 0 .01 0M4 9a2 2 0 1 0 .01 0';
		return move.kind === 'power' ? ICONS.power : move.kind === 'heal' ? ICONS.link : undefined;
	}

	function press(key: string, move: Move): void {
		const preview = play.preview?.(move);
		play.make(move);
		if (!preview?.obstacle) pointed.report(key, preview);
	}
</script>

{#each controls as control (control.key)}
	{const { key, move, owners, isAtRest, x, y, width, height } = $derived(control)}
	{const isPointed = $derived(pointed.control === key)}
	{const icon = $derived(iconOf(move))}
	{#if isPointed && !pointed.ran && move.kind === 'split'}<path
			class="line"
			d="M{frame.headings.x - 8} {y + height / 2}H{x}"
		/>{/if}
	<g
		class={[
			'control recedes',
			move.kind,
			{
				shown: isAtRest || isPointed || owners.includes(pointed.owner),
				pointed: isPointed,
				repair: move.kind === 'heal' || (move.kind === 'power' && move.turnsOn)
			}
		]}
		transform={translate({ x, y })}
		data-mark="control {key}"
		data-control={key}
		data-owner={owners.length === 1 ? owners[0] : undefined}
		role="button"
		tabindex="-1"
		aria-label={texts.play.move(move)}
		aria-describedby={isPointed ? tip : undefined}
		onclick={() => (pointed.isFirstTouch && play.preview) || press(key, move)}
		onkeydown={pressKeys(() => press(key, move))}
	>
		<rect class="hit" {...hitOf(control)} rx="6" />
		{#if icon}
			<rect class="face" {width} {height} rx={move.kind === 'scale' ? 4 : width / 2} />
			<path class="icon" d={icon} transform="translate({width * 0.15} {height * 0.15}) scale({(width * 0.7) / 16})" />
		{/if}
	</g>
{/each}

<style>
	.control {
		outline: none;
		color: var(--ink);
		cursor: pointer;
		opacity: 0;
		pointer-events: none;
		touch-action: manipulation;
	}

	.shown,
	.control:focus-visible {
		opacity: 1;
		pointer-events: auto;
	}

	.repair {
		color: var(--bad-ink);
	}

	.hit {
		fill: transparent;
		stroke-width: 2;
	}

	.pointed.request .hit {
		stroke: var(--honey);
	}

	.control:focus-visible .hit {
		stroke: var(--focus);
	}

	.face {
		fill: var(--panel);
		stroke: currentcolor;
		stroke-width: 1.2;
	}

	.pointed .face {
		fill: var(--honey-soft);
	}

	.icon {
		fill: none;
		stroke: currentcolor;
		stroke-width: 1.8;
		stroke-linecap: round;
		stroke-linejoin: round;
	}

	.line {
		stroke: var(--ink);
		stroke-width: 2;
		stroke-dasharray: 7 5;
		pointer-events: none;
	}
</style>
