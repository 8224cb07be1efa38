<!-- @component One task of the service in view, in its node's row: the chosen one of a request has a honey ring. -->
<script lang="ts">
	import type { TaskMark } from '../../core/view/replicas.ts';
	import type { Words } from '../../languages/en/cluster.ts';
	import type { ServiceLook } from './glyphs/service-look.ts';
	import StateIcon from './glyphs/StateIcon.svelte';
	import { taskLook } from './glyphs/task-look.ts';
	import { taskLines } from './layout/ingress-places.ts';
	import { textWidth } from './layout/text.ts';
	import { appear } from './motion.ts';

	interface Props {
		task: TaskMark;
		machine: string;
		x: number;
		y: number;
		width: number;
		height: number;
		chosen: boolean;
		look: ServiceLook;
		/** Name of the pattern's element, where the look has one. */
		pattern: string;
		peek: boolean;
		words: Words;
		moves: boolean;
	}

	let { task, machine, x, y, width, height, chosen, look, pattern, peek, words, moves }: Props = $props();
	let lines = $derived(taskLines(task, { width, height }));
	let hasSign = $derived(lines.every((line) => textWidth(line, 12, 'mono') <= width - 32));
</script>

<g
	class="task {taskLook(task)}"
	transform="translate({x} {y})"
	data-mark={peek ? undefined : `task ${task.id}`}
	data-task={task.id}
	data-seq={task.seq}
	data-machine={machine}
	role="graphics-symbol"
	aria-label="{task.name}{words.comma}{machine}{words.comma}{words.replicas.state[task.state]}"
	use:appear={{ moves }}
>
	{#if chosen && !peek}
		<rect class="chosen-outline" x="-3.8" y="-3.8" width={width + 7.6} height={height + 7.6} rx="7" />
		<rect class="chosen" x="-2.2" y="-2.2" width={width + 4.4} height={height + 4.4} rx="5.5" />
	{/if}
	<rect class="box" {width} {height} rx={peek ? 2.5 : 4} />
	<path class="bar" d="M3 .7H{peek ? 4 : 7}V{height - 0.7}H3a2.3 2.3 0 0 1-2.3-2.3V3A2.3 2.3 0 0 1 3 .7z" />
	{#if !peek}
		{#if look.pattern}<rect fill="url(#{pattern})" x=".7" y=".7" width="6.3" height={height - 1.4} />{/if}
		{#if hasSign}<g class="sign" transform="translate(18 {height / 2}) scale(.9)"><StateIcon state={task.state} /></g
			>{/if}
		{#each lines as line, i (i)}<text
				class="task-name"
				x={hasSign ? 28 : 10}
				y={height / 2 + 4.3 + 12 * (i - (lines.length - 1) / 2)}>{line}</text
			>{/each}
	{/if}
	<rect class="ring" x="-3.5" y="-3.5" width={width + 7} height={height + 7} rx="6" />
</g>

<style>
	text {
		fill: var(--ink-2);
		font: 500 12px/1 var(--sans);
		text-anchor: middle;
	}

	.task {
		outline: none;
		cursor: pointer;
	}

	.box {
		fill: var(--panel);
		stroke: var(--ink);
		stroke-width: 1.4;
	}

	.running .box {
		fill: var(--soft);
	}

	.coming .box {
		stroke-dasharray: 4 3;
	}

	.bar {
		fill: var(--service);
	}

	.coming .bar {
		opacity: 0.45;
	}

	.failed .box {
		fill: var(--bad-soft);
		stroke: var(--bad-ink);
	}

	.failed .bar,
	.over .bar {
		display: none;
	}

	.sign {
		color: var(--ink);
	}

	.task-name {
		text-anchor: start;
		fill: var(--ink);
		font: 600 12px/1 var(--mono);
	}

	.chosen {
		fill: none;
		stroke: var(--honey);
		stroke-width: 3;
	}

	.chosen-outline {
		fill: none;
		stroke: var(--outline);
		stroke-width: 0.6;
	}

	.ring {
		display: none;
		fill: none;
		stroke: var(--focus);
		stroke-width: 2;
	}

	.task:focus-visible > .ring {
		display: inline;
	}
</style>
