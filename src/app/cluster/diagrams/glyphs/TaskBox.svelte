<!--
	@component Draws a task as a box in its service's colour, with its top left corner at the origin. A bar with the
	service's pattern fills up while the task starts. In a box without labels, the bar is the whole box.
-->
<script lang="ts">
	import type { Label } from '../layout/labels.ts';
	import Labels from './Labels.svelte';
	import { serviceStyle } from './service-style.ts';
	import type { TaskStyle } from './task-style.ts';

	interface Props {
		width: number;
		height: number;
		look: TaskStyle;
		/** The service's index. */
		order: number;
		/** How far a task that is 'coming' has got, from 0 to 1. */
		progress?: number;
		/** The task's name, followed by any other words. */
		labels?: readonly Label[];
		/** True for a task that the picture isn't about. It only has its service's colour in its bar. */
		isQuiet?: boolean;
		/** ID prefix of the diagram's SVG patterns (see Patterns.svelte). */
		patterns?: string;
	}

	const BAR = 5;

	let { width, height, look, order, progress = 0, labels = [], isQuiet = false, patterns = '' }: Props = $props();
	let service = $derived(serviceStyle(order));
	let [name] = $derived(labels);
	let rx = $derived(Math.min(4, height / 4));
	let share = $derived(['running', 'solid', 'old'].includes(look) ? 1 : look === 'coming' ? progress : 0);
	let bar = $derived({ y: height * (1 - share), width: name ? BAR : width, height: height * share });
	let sign = $derived.by(() => {
		if (look === 'over')
			return name ? `M${name.x - 1} ${name.y + name.height / 2}h${name.width + 2}` : `M0 ${height}L${width} 0`;
		if (name) return '';
		if (look === 'stopped') return `M${width / 3} ${height / 3}h${width / 3}v${height / 3}h${-width / 3}z`;
		if (look === 'failed') return `M0 0L${width} ${height}M0 ${height}L${width} 0`;
		return look === 'done' ? `M${width / 5} ${height / 2}l${width / 4} ${height / 4}l${width / 3} ${-height / 2}` : '';
	});
</script>

<g
	class={[look, { cell: !name, quiet: isQuiet }]}
	style:--service={service.fill}
	style:--soft={service.soft}
	style:--on={service.onFill}
>
	<rect class="box" {width} {height} {rx} />
	{#if look === 'old'}<rect {width} {height} {rx} fill="url(#{patterns}-hatch)" />{/if}
	{#if share > 0}
		<rect class="bar" y={bar.y} width={bar.width} height={bar.height} rx={rx / 2} />
		{#if service.pattern && height > 8}
			<rect fill="url(#{patterns}-{service.pattern})" y={bar.y} width={bar.width} height={bar.height} />
		{/if}
	{/if}
	{#if name}<Labels {labels} />{/if}
	{#if sign}<path d={sign} />{/if}
</g>

<style>
	g {
		color: var(--ink);
	}

	.box {
		fill: var(--soft);
		stroke: var(--service);
		stroke-width: 1.3;
	}

	.bar {
		fill: var(--service);
	}

	.cell:not(.solid) .bar {
		fill-opacity: 0.4;
	}

	.solid {
		color: var(--on);
	}

	.solid .box {
		fill: var(--service);
		stroke: var(--outline);
	}

	.plain .box {
		fill: var(--sunk);
		stroke: var(--ink-3);
	}

	.coming .box,
	.ghost .box,
	.over .box,
	.stopped .box,
	.done .box {
		fill: var(--panel);
	}

	.coming .box,
	.ghost .box {
		stroke-dasharray: 3.5 2.5;
	}

	.cell:is(.coming, .ghost) .box {
		stroke-dasharray: 2 1.5;
	}

	.quiet.running .box {
		fill: var(--panel);
		stroke: var(--line-2);
		stroke-width: 1;
	}

	.old .box {
		stroke-width: 2;
	}

	.quiet.running,
	.ghost,
	.stopped,
	.over {
		color: var(--ink-2);
	}

	.ghost .box,
	.stopped .box,
	.over .box {
		stroke: var(--ink-3);
	}

	.failed .box {
		fill: var(--bad-soft);
		stroke: var(--bad-ink);
	}

	path {
		fill: none;
		stroke: var(--ink-2);
		stroke-width: 1.2;
	}

	.failed path {
		stroke: var(--bad-ink);
	}
</style>
