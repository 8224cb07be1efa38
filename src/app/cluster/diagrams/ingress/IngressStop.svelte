<!--
	@component Draws a client, port or task in the Ingress diagram, highlighted if the displayed request passes through
	it. A task also shows how many requests it has answered.
-->
<script lang="ts">
	import type { IngressRequest } from '../../../../core/view/ingress/ingress.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import { serviceStyle } from '../glyphs/service-style.ts';
	import StateIcon from '../glyphs/StateIcon.svelte';
	import { taskStyle } from '../glyphs/task-style.ts';
	import { countText, STOP, tagWidth, type PlacedStop } from './ingress-layout.ts';

	interface Props {
		place: PlacedStop;
		flight: IngressRequest | undefined;
		/** True if the machine is drawn as a lane. If false, the box of its port represents the machine. */
		hasLane: boolean;
		/** True in a thumbnail or a strip, where the box only has room for its label. */
		isSmall: boolean;
		texts: ClusterTexts;
	}

	let { place, flight, hasLane, isSmall, texts }: Props = $props();
	let { stop, kind, label, x, y, width, height, bar } = $derived(place);
	let { task, machine, isAbsent, gate } = $derived(stop);
	let isBlocked = $derived(gate !== undefined && gate.action !== 'pass');
	let t = $derived(texts.ingress);
	let look = $derived(task && serviceStyle(task.order));
	let mark = $derived.by(() => {
		if (task) return `task ${task.id}`;
		if (kind === 'client') return stop.isChosen ? 'flight' : undefined;
		return kind === 'port' && !hasLane ? `node ${stop.key}` : undefined;
	});
	let labelParts = $derived.by(() => {
		if (kind === 'client') return [label, stop.request && t.answerOf(stop.request)];
		if (kind === 'port')
			return [
				`${machine}:${stop.name}`,
				gate && (isBlocked || !isAbsent) ? t.access.gate(gate) : t.table.portState[isAbsent ? 'none' : 'open']
			];
		return [stop.name, machine, task && texts.replicas.state[task.state], stop.count > 0 && t.answers(stop.count)];
	});
</script>

<g
	class="stop {kind} {task ? taskStyle(task) : ''}"
	class:absent={isAbsent}
	class:blocked={isBlocked}
	class:dimmed={place.isDimmed}
	transform="translate({x} {y})"
	style:--service={look?.fill}
	style:--soft={look?.soft}
	data-mark={mark}
	data-task={task?.id}
	data-port={kind === 'port' && !isAbsent ? stop.name : undefined}
	data-machine={kind === 'client' ? undefined : machine}
	data-seq={kind === 'client' ? flight?.seq : task?.seq}
	role="img"
	aria-label={labelParts.filter(Boolean).join(texts.comma)}
>
	{#if stop.isChosen && kind !== 'client' && !flight?.isPast && !isBlocked && !isSmall}
		<rect class="chosen" x="-2" y="-2" width={width + 4} height={height + 4} rx="5.5" />
	{/if}
	<rect class="box" {width} {height} rx={kind === 'client' ? height / 2 : 4} />
	{#if task && !isSmall}
		<g class="sign" transform="translate(13 {height / 2 - 1}) scale(.85)"
			><StateIcon state={task.state} health={task.health} /></g
		>
	{/if}
	{#if isSmall}<text
			aria-hidden="true"
			class="small"
			x={(width - (stop.tag ? tagWidth(stop.tag) : 0)) / 2}
			y={height / 2 + 3.8}>{label}</text
		>
	{:else}<text aria-hidden="true" x={task ? STOP.afterIcon : STOP.inset} y={kind === 'tasks' ? 14 : 15}>{label}</text
		>{/if}
	{#if stop.count > 0 && !isSmall}
		<rect class="bar" x="3" y={height - 4.5} width={bar} height="3" />
		<text aria-hidden="true" class="count" x={width - 6} y="14">{countText(stop)}</text>
	{/if}
	{#if stop.tag}
		{@const across = tagWidth(stop.tag)}
		<g class="tag" transform="translate({width - across - 2} 2)" aria-hidden="true" data-note>
			<rect width={across} height={height - 4} rx="3" />
			<text x={across / 2} y={height / 2 + 2}>{stop.tag}</text>
		</g>
	{/if}
	<rect class="ring" x="-3.5" y="-3.5" width={width + 7} height={height + 7} rx="6" />
</g>

<style>
	.stop {
		outline: none;
	}

	.stop[data-machine] {
		cursor: pointer;
	}

	.stop:not([data-mark]) {
		pointer-events: none;
	}

	text {
		fill: var(--ink);
		font: 600 12px/1 var(--mono);
	}

	.small {
		font-size: 11px;
		text-anchor: middle;
	}

	.count {
		font: 500 11px/1 var(--mono);
		text-anchor: end;
	}

	.dimmed {
		opacity: 0.4;
	}

	.tag rect {
		fill: var(--honey);
	}

	.tag text {
		fill: var(--on-honey);
		font: 600 11.5px/1 var(--sans);
		text-anchor: middle;
	}

	.box {
		fill: var(--panel);
		stroke: var(--ink);
		stroke-width: 1.2;
	}

	.running .box {
		fill: var(--soft);
	}

	.coming .box {
		stroke-dasharray: 4 3;
	}

	.failed .box {
		fill: var(--bad-soft);
		stroke: var(--bad-ink);
	}

	.port .box {
		fill: var(--solid);
		stroke: var(--solid);
	}

	.port text {
		fill: var(--on-solid);
	}

	.over .box,
	.absent .box {
		fill: var(--panel);
		stroke: var(--ink-3);
		stroke-dasharray: 3 2.5;
	}

	.absent text {
		fill: var(--ink-2);
		font-weight: 400;
	}

	.port.absent text {
		text-decoration: line-through;
	}

	.port.blocked .box {
		fill: var(--bad-soft);
		stroke: var(--bad-ink);
	}

	.port.blocked text {
		fill: var(--bad-ink);
		text-decoration: line-through;
	}

	.bar {
		fill: var(--service, var(--ink-3));
	}

	.sign {
		color: var(--ink);
	}

	.chosen {
		fill: none;
		stroke: var(--honey);
		stroke-width: 3;
	}

	.ring {
		display: none;
		fill: none;
		stroke: var(--focus);
		stroke-width: 2;
	}

	g:focus-visible > .ring {
		display: inline;
	}
</style>
