<!-- @component Draws a client, port or task in the Ingress diagram, with a ring if the shown request passes through it. -->
<script lang="ts">
	import { isLost } from '../../../../core/view/ingress/access.ts';
	import type { IngressRequest } from '../../../../core/view/ingress/ingress.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import Labels from '../glyphs/Labels.svelte';
	import { progressOf, taskStyle } from '../glyphs/task-style.ts';
	import TaskBox from '../glyphs/TaskBox.svelte';
	import { translate } from '../motion.ts';
	import type { PlacedStop } from './columns.ts';

	interface Props {
		place: PlacedStop;
		flight: IngressRequest | undefined;
		/** True while the request travels, so that no ring tells where it will end. */
		isUnderWay: boolean;
		texts: ClusterTexts;
		/** ID prefix of the diagram's SVG patterns (see Patterns.svelte). */
		patterns: string;
	}

	let { place, flight, isUnderWay, texts, patterns }: Props = $props();
	let { stop, kind, tag, x, y, width, height } = $derived(place);
	let { task, machine, isAbsent, gate, doubt } = $derived(stop);
	let labels = $derived(place.labels.map((label) => ({ ...label, x: label.x - x, y: label.y - y })));
	let isBlocked = $derived(gate !== undefined && gate.action !== 'pass');
	let isMissed = $derived(flight?.path.some((hop, i) => i < place.stage && isLost(hop)));
	let t = $derived(texts.ingress);
	let labelParts = $derived.by(() => {
		if (stop.request) return [t.reply(stop.request), t.answerOf(stop.request)];
		if (kind === 'port')
			return [
				`${machine}:${stop.name}`,
				gate && (isBlocked || !isAbsent)
					? t.access.gate(gate)
					: t.table.portState[doubt === 'asked' ? 'unknown' : (doubt ?? (isAbsent ? 'none' : 'open'))]
			];
		return [
			stop.container ? `${stop.name} (${stop.container})` : stop.name,
			task && t.version(task),
			machine,
			task && texts.replicas.state[task.state],
			stop.count > 0 && t.answers(stop.count)
		];
	});
</script>

<g
	class={[
		'stop',
		kind,
		{
			absent: isAbsent,
			unpublished: doubt === 'unpublished',
			closed: isAbsent && !doubt,
			blocked: isBlocked,
			dimmed: place.isDimmed
		}
	]}
	transform={translate(place)}
	data-mark={task ? `task ${task.id}` : kind === 'client' && stop.isChosen ? 'flight' : undefined}
	data-task={task?.id}
	data-port={kind === 'port' && !isAbsent ? stop.name : undefined}
	data-service={task?.service}
	data-machine={kind === 'client' ? undefined : machine}
	data-seq={kind === 'client' ? flight?.seq : task?.seq}
	role="img"
	aria-label={labelParts.filter(Boolean).join(texts.comma)}
>
	{#if stop.isChosen && kind !== 'client' && !flight?.isPast && !isBlocked && !isMissed && !isUnderWay}
		<rect class="chosen" x="-1.5" y="-1.5" width={width + 3} height={height + 3} rx="5" />
	{/if}
	{#if kind === 'tasks'}
		{const look = $derived(task ? taskStyle(task) : isAbsent ? 'ghost' : 'plain')}
		<TaskBox
			{width}
			{height}
			{look}
			order={task?.order ?? 0}
			progress={task ? progressOf(task) : 0}
			{labels}
			{patterns}
		/>
	{:else}
		<rect class="box" {width} {height} rx={kind === 'client' ? height / 2 : 4} />
		<Labels {labels} />
	{/if}
	{#if tag}
		<g class="tag" transform={translate({ x: -x, y: -y })} data-note>
			<rect x={tag.x} y={tag.y} width={tag.width} height={tag.height} rx="3" />
			<Labels labels={[tag.label]} />
		</g>
	{/if}
	<rect class="ring" x="-2.5" y="-2.5" width={width + 5} height={height + 5} rx="6" />
</g>

<style>
	.stop {
		outline: none;
		color: var(--ink);
	}

	.stop[data-machine] {
		cursor: pointer;
	}

	.stop:not([data-mark]) {
		pointer-events: none;
	}

	.dimmed {
		opacity: 0.4;
	}

	.tag {
		fill: var(--honey);
		color: var(--on-honey);
	}

	.box {
		fill: var(--panel);
		stroke: var(--ink);
		stroke-width: 1.2;
	}

	.port {
		color: var(--on-solid);
	}

	.port .box {
		fill: var(--solid);
		stroke: var(--solid);
	}

	.port.absent {
		color: var(--ink-2);
	}

	.port.absent .box {
		fill: var(--panel);
		stroke: var(--ink-3);
	}

	.port.unpublished .box {
		stroke-dasharray: 3 2.5;
	}

	.port.blocked {
		color: var(--bad-ink);
	}

	.port.blocked .box {
		fill: var(--bad-soft);
		stroke: var(--bad-ink);
	}

	.port:is(.closed, .blocked) :global(text:first-of-type) {
		text-decoration: line-through;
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
