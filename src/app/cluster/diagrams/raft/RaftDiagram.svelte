<!--
	@component Draws the managers on a ring, with their Raft messages, the quorum gauge and the other machines. During a
	network partition, each side gets its own frame. Can also show each manager's log and its view of the cluster.
-->
<script lang="ts">
	import type { RaftViewModel } from '../../../../core/view/raft/raft.ts';
	import { raftText } from '../../../../languages/narration/text-alternative.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import { RAFT_DETAILS } from '../lazy.ts';
	import { coarseTime, isStrip, type DrawingProps } from '../diagram-props.ts';
	import Drawing from '../frame/Drawing.svelte';
	import Empty from '../frame/Empty.svelte';
	import { enlarger } from '../frame/enlarge.ts';
	import Patterns from '../glyphs/Patterns.svelte';
	import { forwardArrow, raftLinks } from './raft-links.ts';
	import { raftLayout } from './raft-layout.ts';
	import { firstThatFits, textWidth } from '../layout/text.ts';
	import { appear, drawDown, glide, leave, translate } from '../motion.ts';
	import QuorumGauge from './QuorumGauge.svelte';
	import RaftForward from './RaftForward.svelte';
	import RaftLink from './RaftLink.svelte';
	import RaftManager from './RaftManager.svelte';
	import RaftMessages from './RaftMessages.svelte';
	import RaftStub from './RaftStub.svelte';
	import RaftLinkFault from './RaftLinkFault.svelte';
	import { availableSpace } from '../frame/size.svelte.ts';
	import { MotionState } from '../frame/motion-state.svelte.ts';

	interface Props extends DrawingProps<RaftViewModel> {
		log?: boolean;
		beliefs?: boolean;
		/** Called when the user scrolls the log, with the last index to show, or undefined to follow the end of the log. */
		onlog?: (to: number | undefined) => void;
	}

	let {
		view,
		now,
		speed,
		playing,
		size,
		language,
		log = false,
		beliefs = false,
		onlog,
		onfocus,
		onmenu
	}: Props = $props();
	/** Height of a row in the `RaftBeliefs` table, in px. */
	const BELIEF_ROW_HEIGHT = 25;
	/** The width, in px, that keeps the quorum gauge's texts on two lines. */
	const MIN_ENLARGED_WIDTH = 620;
	const uid = $props.id();
	const motion = new MotionState();
	// svelte-ignore state_referenced_locally
	const space = availableSpace(size, 1050, 350);
	let { width, height } = $derived(space);
	let texts = $derived(CLUSTER_TEXTS[language]);
	let t = $derived(texts.raft);
	let moves = $derived(motion.canAnimate(speed));
	let peek = $derived(size === 'peek');
	let details = $derived(!peek && (log || beliefs) ? RAFT_DETAILS.current : undefined);
	let sentence = $derived(raftText(view, language).sentence);
	let hasBeliefs = $derived(!peek && beliefs && view.managers.length > 0 && view.seenBy === '');
	const enlarge = enlarger();
	let layout = $derived(
		enlarge(
			// The log and the managers' views need the space themselves.
			{ width: Math.max(peek ? 120 : 300, width), height, isStage: space.isStage && !log && !hasBeliefs },
			// The labels of a partition's sides need more width.
			{ minWidth: view.partition ? 1.5 * MIN_ENLARGED_WIDTH : MIN_ENLARGED_WIDTH },
			(drawnWidth) =>
				raftLayout(view, size, {
					width: drawnWidth,
					// In a strip, the table is below the visible part.
					height:
						hasBeliefs && !isStrip(size, height) ? height - (view.beliefs.length + 1) * BELIEF_ROW_HEIGHT : height,
					texts,
					hasLog: log,
					isStage: space.isStage
				})
		)
	);
	let isSmall = $derived(layout.isSmall);
	/** Update the election timers at most 30 times per second, which looks smooth and saves DOM updates. */
	let grain = $derived(33 * Math.max(speed, 0.1));
	let timerNow = $derived(Math.floor(now / grain) * grain);
	let textNow = $derived(coarseTime(now, speed));
	let { links, taken, forward } = $derived.by(() => {
		const placed = raftLinks(view, layout, isSmall);
		return { ...placed, forward: forwardArrow(view, layout, isSmall ? '' : t.forward, placed.taken) };
	});
	let leader = $derived(view.managers.find(({ role }) => role === 'leader'));
	let footWordings = $derived.by(() => {
		if (!isSmall) return [t.gauge(view.quorum), view.quorum.holds ? t.nobody : t.cannot];
		if (!leader) return view.quorum.holds ? [t.nobody] : [t.cannot, t.nobody];
		const leads = `${leader.machine} ${t.role.leader}`;
		return [t.sub(leader) ? `${leads}${texts.comma}${t.sub(leader)}` : leads, leads, leader.machine];
	});
	let cutTag = $derived(view.partition ? t.cut(view.partition.at) : '');
	/**
	 * A machine on the minority side. Clicking the partition's label opens this machine's menu, which can heal the
	 * partition.
	 */
	let cutOff = $derived(view.partition?.sides.find((side) => !side.isMajority)?.machines[0] ?? '');
</script>

{#if view.managers.length === 0}
	{#if view.hadManagers}<Empty title={t.none.title} text={t.gone} {peek} />{:else}
		<Empty title={t.none.title} text={t.none.text} command="docker swarm init" {peek} />{/if}
{/if}
{#if view.managers.length > 0 || (view.hadManagers && !peek && !space.isStage)}
	<div class="raft" class:centred={peek || (space.isStage && !hasBeliefs)} use:space.observe use:motion.observe>
		<Drawing
			name={t.name}
			{sentence}
			width={layout.width}
			height={layout.height}
			zoom={layout.zoom}
			{peek}
			{onfocus}
			{onmenu}
		>
			<Patterns id={uid} />
			{#each layout.sides as { side, x, y, width, height, tag, lines } (side.letter)}
				<g class="side" class:minority={!side.isMajority} data-side={side.letter} use:appear={{ moves }}>
					<rect {x} {y} {width} {height} rx="6" fill={side.isMajority ? 'none' : `url(#${uid}-hatch)`} />
					<!-- Only the frame is hatched, because labels are hard to read on hatching. -->
					{#if !side.isMajority}
						{@const rim = isSmall ? 3 : 5}
						<rect class="ground" x={x + rim} y={y + rim} width={width - 2 * rim} height={height - 2 * rim} rx="3" />
					{/if}
					{#if isSmall}
						<text class="letter" x={x + 6} y={y + 13}>{tag}</text>
					{:else}
						{#each lines as line, i (i)}
							<text class="side-text" x={line.x} y={line.y}>{line.text}</text>
						{/each}
						<g class="tag" transform="translate({x + 6} {y + 6})">
							<rect width={textWidth(tag, 12.5, 'sans', 600) + 16} height="22" rx="3" />
							<text x="8" y="15">{tag}</text>
						</g>
					{/if}
				</g>
			{/each}
			{#each links as link (link.name)}
				<RaftLink {link} peek={isSmall} onmenu={(mark) => onmenu(link.machine, mark)} />
			{/each}
			{#if forward}<RaftForward arrow={forward} />{/if}
			{#each layout.cuts as cut (cut.x)}
				<path class="cut-outline" d="M{cut.x} {cut.y1}V{cut.y2}" />
				<path class="cut" d="M{cut.x} {cut.y1}V{cut.y2}" use:drawDown={{ moves, ...cut }} />
			{/each}
			{#each view.managers as manager (manager.machine)}
				{@const place = layout.managers.get(manager.machine)!}
				<g
					class="place"
					transform={translate(place)}
					data-mark="manager {manager.machine}"
					data-machine={manager.machine}
					data-seq={manager.seq}
					data-role={manager.role}
					data-term={manager.term}
					role="graphics-symbol"
					aria-label={t.label(manager)}
					use:glide={{ ...place, moves }}
					out:leave={{ moves }}
				>
					<RaftManager
						{manager}
						radius={layout.radius}
						size={isSmall ? 'peek' : size}
						{texts}
						now={timerNow}
						reduced={motion.reduced}
						hatch="url(#{uid}-hatch)"
						label={{ y: place.label.y - place.y, width: place.label.width }}
					/>
				</g>
			{/each}
			{#each [...view.workers, ...view.outsiders] as { mark } (mark.machine)}
				{@const place = layout.workers.get(mark.machine)}
				{#if place}<RaftStub {mark} {place} {texts} {moves} />{/if}
			{/each}
			<RaftMessages
				messages={view.messages}
				{layout}
				{taken}
				{now}
				{speed}
				{playing}
				{moves}
				reduced={motion.reduced}
				peek={isSmall}
				{texts}
			/>
			{#each links as { name, trouble } (name)}
				{#if trouble}<RaftLinkFault {trouble} peek={isSmall} />{/if}
			{/each}
			{#if view.partition && !isSmall}
				{@const tagWidth = textWidth(cutTag, 12.5, 'sans', 600) + 20}
				{#each layout.cuts.slice(0, 1) as cut (cut.x)}
					<g
						class="cut-tag"
						transform="translate({cut.x - tagWidth / 2} {cut.y2 - 22})"
						data-mark="cut"
						data-seq={view.partition.seq}
						data-machine={cutOff}
						role="button"
						aria-label="{cutTag}, {t.heal}"
						tabindex="-1"
					>
						<rect width={tagWidth} height="22" rx="4" />
						<text x={tagWidth / 2} y="15.5">{cutTag}</text>
						<rect class="ring" x="-3.5" y="-3.5" width={tagWidth + 7} height="29" rx="7" />
					</g>
				{/each}
			{/if}
			{#if layout.gauge}<QuorumGauge quorum={view.quorum} place={layout.gauge} />{/if}
			{#if details && layout.log}
				<details.RaftLog {view} place={layout.log} {moves} {texts} touch={size === 'phone'} {onlog} />
			{/if}
			{#if layout.foot}
				<text class="leads" class:nobody={!leader} x={layout.foot.x} y={layout.foot.y}
					>{firstThatFits(footWordings, layout.width - 8, 11.5, 'sans', 600)}</text
				>
			{/if}
		</Drawing>
		{#if details && hasBeliefs}<details.RaftBeliefs {view} {texts} now={textNow} />{/if}
	</div>
{/if}

<style>
	.centred {
		display: grid;
		grid-template-columns: 100%;
		align-content: center;
		min-height: 100%;
	}

	.place {
		outline: none;
		cursor: pointer;
	}

	.side > rect:first-child {
		stroke: var(--line-2);
		stroke-width: 1.2;
	}

	.side.minority > rect:first-child {
		stroke-dasharray: 5 4;
	}

	.ground {
		fill: var(--sunk);
	}

	.tag rect {
		fill: var(--solid);
		stroke: var(--solid);
		stroke-width: 1.4;
	}

	.tag text {
		fill: var(--on-solid);
		font: 600 12.5px/1 var(--sans);
	}

	.minority .tag rect {
		fill: var(--panel);
		stroke: var(--ink);
	}

	.minority .tag text {
		fill: var(--ink);
	}

	.side-text,
	.letter {
		fill: var(--ink-2);
		font: 500 12px/1 var(--sans);
	}

	.letter {
		font-weight: 600;
		font-size: 11px;
	}

	.cut,
	.cut-outline {
		fill: none;
		stroke: var(--bad);
		stroke-width: 3;
		stroke-dasharray: 9 5;
	}

	.cut-outline {
		stroke: var(--paper);
		stroke-width: 7;
		stroke-dasharray: none;
	}

	.cut-tag {
		outline: none;
		cursor: pointer;
	}

	.cut-tag rect {
		fill: var(--bad-soft);
		stroke: var(--bad-ink);
		stroke-width: 1.2;
	}

	.cut-tag text {
		fill: var(--bad-ink);
		font: 600 12.5px/1 var(--sans);
		text-anchor: middle;
	}

	.cut-tag rect.ring {
		display: none;
		fill: none;
		stroke: var(--focus);
		stroke-width: 2;
	}

	.cut-tag:focus-visible rect.ring {
		display: inline;
	}

	.leads {
		fill: var(--ink);
		font: 600 11.5px/1 var(--sans);
		text-anchor: middle;
	}

	.nobody {
		fill: var(--bad-ink);
	}
</style>
