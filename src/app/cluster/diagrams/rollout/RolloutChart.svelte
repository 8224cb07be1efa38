<!--
	@component Draws one rollout of a service, with its update status, tasks and simulated requests on a shared time
	axis.
-->
<script lang="ts">
	import { pointer } from 'd3';
	import { describeTaskHistory, rolloutSentence, whyFailed } from '../../../../languages/narration/rollout-text.ts';
	import type { Rollout } from '../../../../core/view/rollout/rollout.ts';
	import { clock } from '../../../../core/view/text/common.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import type { DrawingProps } from '../diagram-props.ts';
	import type { DiagramProps } from '../diagram.ts';
	import Drawing from '../frame/Drawing.svelte';
	import { enlarger } from '../frame/enlarge.ts';
	import Labels from '../glyphs/Labels.svelte';
	import { serviceStyle } from '../glyphs/service-style.ts';
	import CheckMark from './CheckMark.svelte';
	import { chartLabel } from './labels.ts';
	import type { Span } from './lanes.ts';
	import PhaseBox from './PhaseBox.svelte';
	import { isAlarm, PAD, RolloutLayout, type RolloutSpace } from './rollout-layout.ts';
	import TaskLifecycle from './TaskLifecycle.svelte';
	import WaitBracket from './WaitBracket.svelte';

	interface Props extends Pick<DrawingProps<unknown>, 'language' | 'onfocus'>, Pick<DiagramProps, 'onlook'> {
		rollout: Rollout;
		room: RolloutSpace & { isStage: boolean };
	}

	let { rollout, room, language, onfocus, onlook }: Props = $props();
	const patterns = $props.id();
	let texts = $derived(CLUSTER_TEXTS[language].rollout);
	let colours = $derived(serviceStyle(rollout.service.order));
	const enlarge = enlarger();
	let { layout, space, zoom } = $derived(
		enlarge(room, { minWidth: 740 }, (width) => {
			const narrowed = { ...room, width, reserved: (room.reserved * width) / room.width };
			const placed = new RolloutLayout(rollout, narrowed, language);
			return { width, height: placed.height, layout: placed, space: narrowed };
		})
	);
	let { top, bottom } = $derived(layout);
	let left = $derived(layout.x(rollout.from));
	let right = $derived(layout.x(rollout.to));
	let role = $derived<'button' | 'img'>(onlook ? 'button' : 'img');
	/** The virtual time at the pointer's position, or undefined if the pointer is outside the chart. */
	let hoveredTime = $state<number>();

	const cells = (spans: readonly Span[], y: number, height: number): string =>
		spans.map(([from, to]) => `M${from} ${y - height / 2}H${to}v${height}H${from}z`).join('');

	/**
	 * Returns the virtual time that a UI event refers to. Status flags and elements activated by keyboard use their
	 * `data-moment`. Otherwise, the time comes from the pointer's position.
	 */
	function timeOf(event: UIEvent): number {
		const mark = (event.target as Element).closest<SVGElement>('[data-moment]');
		const isPointed = event.type === 'pointermove' || event.detail > 0;
		if (mark && (!isPointed || mark.classList.contains('flag'))) return Number(mark.dataset['moment']);
		return Math.min(rollout.to, layout.scale.invert(pointer(event, event.currentTarget)[0]));
	}

	function seek(event: MouseEvent | KeyboardEvent): void {
		if (!onlook || ('key' in event && event.key !== 'Enter' && event.key !== ' ')) return;
		event.preventDefault();
		event.stopPropagation();
		hoveredTime = undefined;
		onlook(timeOf(event));
	}
</script>

<Drawing
	name={texts.name}
	sentence={rolloutSentence(rollout, language)}
	width={space.width}
	height={layout.height}
	{zoom}
	peek={space.size === 'peek'}
	{onfocus}
>
	<defs>
		{#each [['starting', 45], ['stopping', -45], ['pulling', 0]] as const as [phase, angle] (phase)}
			<pattern
				id="{patterns}-{phase}"
				width="5"
				height="5"
				patternUnits="userSpaceOnUse"
				patternTransform="rotate({angle})"
			>
				<rect class="ground" width="5" height="5" />
				<rect class={phase} width="1.8" height={phase === 'pulling' ? 1.8 : 5} />
			</pattern>
		{/each}
	</defs>
	<g class="chart" style:--service={colours.fill}>
		<g
			data-mark="service {rollout.service.id}"
			data-seq={rollout.service.seq}
			role="img"
			aria-label={texts.about(rollout.service.name, texts.status(rollout))}
		>
			<Labels labels={layout.title} />
			<rect
				class="ring"
				x={PAD - 5}
				y={layout.title[0]!.y - 4.5}
				width={Math.max(0, space.width - space.reserved - 2 * PAD + 10)}
				height={layout.title.length * 20 + 1}
				rx="4"
			/>
		</g>
		<g
			class={{ clickable: onlook }}
			role="presentation"
			onclick={seek}
			onkeydown={seek}
			onpointermove={(event) => (hoveredTime = onlook && timeOf(event))}
			onpointerleave={() => (hoveredTime = undefined)}
		>
			{#if hoveredTime !== undefined}<title>{texts.look(clock(hoveredTime))}</title>{/if}
			<rect class="plot" x={left} y={top} width={right - left} height={bottom - top} />
			<path class="band" d={cells(layout.bands, (top + bottom) / 2, bottom - top)} />
			<path class="grid" d={layout.grid.map((x) => `M${x} ${top}V${bottom}`).join('')} />
			{#each layout.brackets as bracket, i (i)}<WaitBracket {bracket} />{/each}
			{#each layout.flags as { x, y, state }, i (i)}
				<path class={['pole', { alarm: isAlarm(state) }]} d={layout.labels.lineAt(x, y - 9, bottom)} />
			{/each}
			{#each layout.bars as { bar, place } (bar.id)}
				<TaskLifecycle
					{bar}
					{place}
					{role}
					{patterns}
					label={texts.about(`${bar.name} ${texts.bar(bar)}`, describeTaskHistory(bar, rollout, language))}
				/>
			{/each}
			{#each layout.strips as { row, y, served, failed, waited } (row.site)}
				<g
					data-mark="visitors {row.site}"
					data-seq={row.failures.at(-1)?.seq}
					data-moment={row.failures[0]?.t ?? rollout.start}
					{role}
					aria-label={texts.about(row.site, `${texts.failed(row)} ${whyFailed(row, language)}`)}
				>
					<path class="failed" d={cells(waited, y + 6, 2)} />
					<path class="served" d={cells(served, y, 6)} />
					<path class="failed" d={cells(failed, y, 14)} />
					<rect class="ring" x={left - 3} y={y - 9} width={right - left + 6} height="18" rx="4" />
				</g>
			{/each}
			{#if rollout.isLive}<path class="now" d={layout.labels.lineAt(right, top, bottom + 2)} />{/if}
			{#each layout.flags as { t, state, y, tag } (`${t} ${state}`)}
				{#if tag}
					<g
						class={['flag', { alarm: isAlarm(state) }]}
						data-mark="flag {state}"
						data-moment={t}
						{role}
						aria-label={texts.about(texts.flags[state], onlook ? texts.look(clock(t)) : clock(t))}
					>
						<rect class="tag" x={tag[0]} y={y - 9} width={tag[1] - tag[0]} height="18" rx="3" />
						<Labels labels={[chartLabel(texts.flags[state], tag[0] + 7, y, isAlarm(state) ? 'inverse' : 'strong')]} />
						<rect class="ring" x={tag[0] - 3} y={y - 12} width={tag[1] - tag[0] + 6} height="24" rx="5" />
					</g>
				{/if}
			{/each}
		</g>
		<g class="labels" style:color={colours.onFill} aria-hidden="true">
			{#if hoveredTime !== undefined}<path
					class="pole"
					d="M{layout.x(hoveredTime)} {top}V{bottom}"
					stroke-dasharray="3 3"
				/>{/if}
			{#each layout.legend as { key, isSolid, x, y }, i (i)}
				{#if key === 'routed'}
					<path class="routed" d="M{x} {y}h17" />
				{:else if key === 'passed' || key === 'failed' || key === 'ignored'}
					<CheckMark x={x + 11} {y} result={key} height={12} />
				{:else}
					<PhaseBox phase={key} {isSolid} span={[x, x + 17]} {y} height={10} {patterns} />
				{/if}
			{/each}
			<Labels labels={layout.labels.placed} />
		</g>
	</g>
</Drawing>

<style>
	.labels {
		pointer-events: none;
	}

	.clickable {
		cursor: pointer;
	}

	.plot {
		fill: var(--paper);
	}

	.ground {
		fill: var(--panel);
	}

	.starting {
		fill: var(--d3);
	}

	.stopping {
		fill: var(--hatch);
	}

	.pulling {
		fill: var(--d1);
	}

	.band {
		fill: var(--honey-soft);
	}

	.grid {
		stroke: var(--line);
	}

	.pole {
		stroke: var(--line-2);
	}

	.pole.alarm,
	.routed {
		stroke: var(--ink);
		stroke-width: 2;
	}

	.tag {
		fill: var(--panel);
		stroke: var(--line-2);
	}

	.alarm .tag {
		fill: var(--solid);
		stroke: var(--solid);
	}

	.served {
		fill: var(--ok);
	}

	.failed {
		fill: var(--bad);
	}

	.now {
		stroke: var(--honey);
		stroke-width: 2;
	}

	.chart :global(.ring) {
		fill: none;
	}

	.chart :global([data-mark]:focus-visible) {
		outline: none;
	}

	.chart :global([data-mark]:focus-visible > .ring) {
		stroke: var(--focus);
		stroke-width: 2;
	}
</style>
