<!--
	@component Draws a task's lifecycle as a horizontal bar. The fill shows each phase, and an underline shows when
	requests are routed to the task.
-->
<script lang="ts">
	import { hasCompleted, type TaskBar } from '../../../../core/view/rollout/rollout.ts';
	import { runningStyle } from '../glyphs/task-style.ts';
	import CheckMark from './CheckMark.svelte';
	import type { BarLayout } from './lanes.ts';
	import PhaseBox from './PhaseBox.svelte';
	import WaitBracket from './WaitBracket.svelte';

	interface Props {
		bar: TaskBar;
		place: BarLayout;
		label: string;
		role: 'button' | 'img';
		patterns: string;
	}

	let { bar, place, label, role, patterns }: Props = $props();
	let { y, height, span } = $derived(place);
	let line = $derived(Math.min(2.5, height / 7));
	let arm = $derived(Math.min(4.5, height / 2 + 1));
</script>

<g
	data-mark="task {bar.id}"
	data-on={bar.machine}
	data-seq={bar.seq}
	data-moment={bar.end?.t ?? bar.phases.at(-1)!.from}
	{role}
	aria-label={label}
>
	{#each place.brackets as bracket, i (i)}<WaitBracket {bracket} height={Math.min(8, height)} />{/each}
	{#each place.phases as one, i (i)}
		<PhaseBox phase={one.phase} span={one.span} isSolid={runningStyle(bar) === 'solid'} {y} {height} {patterns} />
	{/each}
	{#each place.routed as [from, to], i (i)}
		<path class="routed" d="M{from} {y + height / 2 + line * 1.1}H{to}" stroke-width={line} />
	{/each}
	{#each place.checks as { x, result }, i (i)}<CheckMark {x} {y} {result} {height} />{/each}
	{#if hasCompleted(bar)}
		{const d = $derived(`M${span[1] - arm} ${y}l${0.7 * arm} ${0.8 * arm}l${1.3 * arm} ${-1.7 * arm}`)}
		<path class="halo" {d} stroke-width={arm * 1.3} />
		<path class="completed" {d} stroke-width={arm * 0.5} />
	{:else if bar.isFailure}
		{const d = $derived(`M${span[1] - arm} ${y - arm}l${2 * arm} ${2 * arm}m0 ${-2 * arm}l${-2 * arm} ${2 * arm}`)}
		<path class="halo" {d} stroke-width={arm * 1.3} />
		<path class="failure" {d} stroke-width={arm * 0.6} />
	{/if}
	<rect class="ring" x={span[0] - 3} y={y - height / 2 - 2} width={span[1] - span[0] + 6} height={height + 4} rx="4" />
</g>

<style>
	.routed {
		stroke: var(--ink);
	}

	.halo {
		fill: none;
		stroke: var(--paper);
		stroke-linecap: round;
	}

	.completed {
		fill: none;
		stroke: var(--ok-ink);
		stroke-linecap: round;
		stroke-linejoin: round;
	}

	.failure {
		stroke: var(--bad);
		stroke-linecap: round;
	}
</style>
