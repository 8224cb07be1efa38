<!--
	@component Draws a task as a box with its service's colour, a state icon and its name, plus its version and state
	text if they fit. Plain containers are grey. The top left corner is at the origin.
-->
<script lang="ts">
	import { BOX, tagWidth, type PlacedTask } from '../replicas/task-boxes.ts';
	import { firstThatFits, textWidth } from '../layout/text.ts';
	import { serviceStyle } from './service-style.ts';
	import StateIcon from './StateIcon.svelte';
	import { taskStyle } from './task-style.ts';

	interface Props {
		place: Pick<PlacedTask, 'width' | 'height' | 'name' | 'state'> & {
			task: Pick<PlacedTask['task'], 'state' | 'lost' | 'health' | 'order' | 'version' | 'isNewVersion' | 'isPlain'>;
		};
		/** Alternative texts for the task's state, from longest to shortest. The first text that fits is shown. */
		states: readonly string[];
		isNew: boolean;
		/** ID prefix of the diagram's SVG patterns (see Patterns.svelte). */
		patterns: string;
	}

	const BASELINE = 17.2;

	let { place, states, isNew, patterns }: Props = $props();
	let { task, width, height, name } = $derived(place);
	let look = $derived(taskStyle(task));
	let service = $derived(serviceStyle(task.order));
	let bar = $derived(`M4 .6H6V${height - 0.6}H4a3.4 3.4 0 0 1-3.4-3.4V4A3.4 3.4 0 0 1 4 .6z`);
	let nameEnd = $derived(BOX.name + Math.max(...name.map((line) => textWidth(line, BOX.namePx, 'mono'))));
	let isBelow = $derived(place.state === 'below');
	/** Start position of the version tag and the state text. */
	let at = $derived(isBelow ? { x: BOX.inset, y: height - 7.5 } : { x: nameEnd + BOX.space, y: BASELINE });
	let tag = $derived(at.x + tagWidth(task) <= width ? tagWidth(task) : 0);
	let stateFrom = $derived(at.x + (tag && tag + BOX.space));
	let state = $derived(firstThatFits(states, width - BOX.end - stateFrom, BOX.statePx));
</script>

<g class="task {look}" style:--service={service.fill} style:--soft={service.soft}>
	{#if isNew}
		<rect class="new-outline" x="-3.8" y="-3.8" width={width + 7.6} height={height + 7.6} rx="7.4" />
		<rect class="new" x="-2" y="-2" width={width + 4} height={height + 4} rx="5.8" />
	{/if}
	<rect class="box" {width} {height} rx="4" />
	{#if look === 'running' || look === 'coming'}
		<path class="bar" d={bar} />
		{#if service.pattern}<path class="pattern" fill="url(#{patterns}-{service.pattern})" d={bar} />{/if}
	{/if}
	<rect class="edge" {width} {height} rx="4" />
	<g class="sign" transform="translate(16 13) scale(.9)"><StateIcon state={task.state} health={task.health} /></g>
	{#each name as line, i (i)}
		<text class="name" x={BOX.name} y={BASELINE + i * BOX.line}>{line}</text>
	{/each}
	{#if tag > 0}
		<g class="tag" class:newest={task.isNewVersion} transform="translate({at.x} {at.y - 11.2})">
			<rect width={tag} height="14" rx="3" />
			<text x={tag / 2} y="10.9" text-anchor="middle">{task.version}</text>
		</g>
	{/if}
	{#if isBelow}
		<text class="line" x={stateFrom} y={at.y}>{state}</text>
	{:else}
		<text class="line" x={width - BOX.end} y={BASELINE} text-anchor="end">{state}</text>
	{/if}
</g>

<style>
	.box {
		fill: transparent;
		transition: fill var(--t-mark) var(--e-out);
	}

	.edge {
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.2;
	}

	.running .box {
		fill: var(--soft);
	}

	.plain .box {
		fill: var(--sunk);
	}

	.coming .edge {
		stroke-dasharray: 4 3;
	}

	.coming .box,
	.over .box {
		fill: var(--panel);
	}

	.over .edge {
		stroke: var(--line-2);
		stroke-width: 1;
	}

	.failed .box {
		fill: var(--bad-soft);
	}

	.failed .edge {
		stroke: var(--bad-ink);
	}

	.ghost .edge {
		stroke: var(--ink-3);
		stroke-width: 1.2;
		stroke-dasharray: 4 3;
	}

	.bar {
		fill: var(--service);
	}

	.coming .bar,
	.coming .pattern {
		opacity: 0.45;
	}

	.sign {
		color: var(--ink);
	}

	.name {
		fill: var(--ink);
		font: 600 12px/1 var(--mono);
	}

	.line {
		fill: var(--ink-2);
		font: 500 11.5px/1 var(--sans);
	}

	.over .name,
	.ghost .name {
		fill: var(--ink-2);
	}

	.over .sign {
		color: var(--ink-2);
	}

	.over .line,
	.ghost .line {
		fill: var(--ink-3);
	}

	.failed .name {
		fill: var(--ink);
	}

	.failed .sign {
		color: var(--bad-ink);
	}

	.failed .line {
		fill: var(--bad-ink);
	}

	.tag rect {
		fill: var(--panel);
		stroke: var(--ink);
		stroke-width: 1;
	}

	.tag text {
		fill: var(--ink);
		font: 600 11px/1 var(--mono);
	}

	.tag.newest rect {
		fill: var(--solid);
	}

	.tag.newest text {
		fill: var(--on-solid);
	}

	.new {
		fill: none;
		stroke: var(--honey);
		stroke-width: 3;
	}

	.new-outline {
		fill: none;
		stroke: var(--outline);
		stroke-width: 0.6;
	}
</style>
