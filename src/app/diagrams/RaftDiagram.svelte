<!-- @component
The managers on a ring with role, term and timer, messages on their links, the log of each, the quorum gauge, workers as stubs;
in a partition the sides, named, with the cut between them and what each manager believes. Takes a `RaftViewModel`.
-->
<script lang="ts">
	import type { RaftManager as Manager, RaftViewModel } from '../../core/view/raft.ts';
	import { raftTwin } from '../../core/view/twin.ts';
	import { WORDS } from '../../core/view/words/words.ts';
	import { RAFT_DETAILS } from './parts.ts';
	import { wholeSeconds, type DrawnProps } from './diagram-props.ts';
	import Drawing from './Drawing.svelte';
	import Empty from './Empty.svelte';
	import Machine from './glyphs/Machine.svelte';
	import Patterns from './glyphs/Patterns.svelte';
	import { messageWay, raftPlaces } from './layout/raft-places.ts';
	import { fit, textWidth, wrap } from './layout/text.ts';
	import { appear, drawDown, glide, leave, translate } from './motion.ts';
	import RaftLink from './RaftLink.svelte';
	import RaftManager from './RaftManager.svelte';
	import RaftMessages from './RaftMessages.svelte';
	import { sizeOfWhole } from './size.svelte.ts';
	import { Stage } from './stage.svelte.ts';

	interface Props extends DrawnProps<RaftViewModel> {
		/** What each manager believes is wanted, whether the network is cut or not. */
		eachBelief?: boolean;
		/** Another part of the log is wanted, up to this index; undefined: the newest. */
		onlog?: (to: number | undefined) => void;
	}

	let { view, now, speed, playing, size, language, eachBelief = false, onlog, onfocus, onmenu }: Props = $props();
	const FAR: ReadonlySet<Manager['role']> = new Set(['stopped', 'unknown']);
	const uid = $props.id();
	const stage = new Stage();
	// svelte-ignore state_referenced_locally
	const room = sizeOfWhole(size, 1050, 470);
	let { width, height } = $derived(room);
	let words = $derived(WORDS[language]);
	let t = $derived(words.raft);
	let moves = $derived(stage.moves(speed));
	let peek = $derived(size === 'peek');
	let details = $derived(peek ? undefined : RAFT_DETAILS.now);
	let sentence = $derived(raftTwin(view, language).sentence);
	let hasBeliefs = $derived(!peek && eachBelief && view.managers.length > 0 && view.seenBy === '');
	let places = $derived(
		raftPlaces(view, size, {
			width: Math.max(peek ? 120 : 300, width),
			height: Math.max(peek ? 100 : 320, hasBeliefs ? Math.max(320, height - 190) : height - 2)
		})
	);
	/** No finer than 30 times a second: the eye needs no more, and an attribute is cheap but not free. */
	let grain = $derived(33 * Math.max(speed, 0.1));
	let timerNow = $derived(Math.floor(now / grain) * grain);
	let textNow = $derived(wholeSeconds(now, speed));
	let links = $derived(
		view.managers.flatMap((a, i) => {
			return view.managers.slice(i + 1).map((b) => ({
				key: `${a.machine} ${b.machine}`,
				machine: a.machine,
				...messageWay(places.managers.get(a.machine)!, places.managers.get(b.machine)!, places.radius, 0),
				broken: a.side !== b.side || FAR.has(a.role) || FAR.has(b.role),
				trouble: view.troubles.find((link) => [link.a, link.b].sort().join() === [a.machine, b.machine].sort().join())
			}));
		})
	);
	let leader = $derived(view.managers.find(({ role }) => role === 'leader'));
	let cutTag = $derived(view.partition ? t.cut(view.partition.at) : '');
	/** Its menu can heal the network. */
	let cutOff = $derived(view.partition?.sides.find((side) => !side.isMajority)?.machines[0] ?? '');
</script>

{#if view.managers.length === 0}
	<Empty title={t.none.title} text={t.none.text} command="docker swarm init" {peek} />
{:else}
	<div class="raft" use:room.observe use:stage.observe>
		<Drawing name={t.name} {sentence} width={places.width} height={places.height} {peek} {onfocus} {onmenu}>
			<Patterns id={uid} />
			{#each places.sides as { side, x, y, width, height } (side.letter)}
				<g class="side" class:minority={!side.isMajority} data-side={side.letter} use:appear={{ moves }}>
					<rect {x} {y} {width} {height} rx="6" fill={side.isMajority ? 'none' : `url(#${uid}-hatch)`} />
					{#if peek}
						<text class="letter" x={x + 6} y={y + 12}>{side.letter}</text>
					{:else}
						{@const tag = t.side(side)}
						{@const lines = wrap(t.sideText(side, view.quorum.of), width - 16, 12, 2)}
						{@const tagWidth = Math.min(width - 20, textWidth(tag, 12.5, 'sans', 600) + 20)}
						{#each lines as line, i (i)}
							<rect class="ground" x={x + 8} y={y + 37 + i * 16} width={textWidth(line, 12) + 8} height="17" />
							<text class="side-text" x={x + 12} y={y + 50 + i * 16}>{line}</text>
						{/each}
						<g class="tag" transform="translate({x + 12} {y + 11})">
							<rect width={tagWidth} height="22" rx="3" />
							<text x="9" y="15">{fit(tag, tagWidth - 14, 12.5, 'sans', 600)}</text>
						</g>
					{/if}
				</g>
			{/each}
			{#each links as { key, machine, from, to, broken, trouble } (key)}
				<RaftLink name={key} {from} {to} {broken} {trouble} {peek} onmenu={(mark) => onmenu(machine, mark)} />
			{/each}
			{#each places.cuts as cut (cut.x)}
				<path class="cut-outline" d="M{cut.x} {cut.y1}V{cut.y2}" />
				<path class="cut" d="M{cut.x} {cut.y1}V{cut.y2}" use:drawDown={{ moves, ...cut }} />
			{/each}
			{#each view.managers as manager (manager.machine)}
				{@const place = places.managers.get(manager.machine)!}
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
						radius={places.radius}
						{size}
						{words}
						now={timerNow}
						reduced={stage.reduced}
						hatch="url(#{uid}-hatch)"
						labelWidth={places.labelWidths.get(manager.machine) ?? 150}
						isCrowded={view.managers.length > 5}
					/>
				</g>
			{/each}
			{#each view.workers as { mark } (mark.machine)}
				{@const place = places.workers.get(mark.machine)}
				{#if place}
					<g
						class="place"
						transform={translate(place)}
						data-mark="worker {mark.machine}"
						data-machine={mark.machine}
						data-seq={mark.seq}
						role="graphics-symbol"
						aria-label={words.machine.label(mark)}
						use:glide={{ ...place, moves }}
					>
						<Machine {mark} r={places.hasWorkerNames ? 8.5 : 6.5} ring />
						{#if places.hasWorkerNames}
							<text class="stub" class:far={mark.condition !== 'up'} x="14" y="4.5"
								>{fit(mark.machine, 60, 12, 'mono')}</text
							>
						{/if}
					</g>
				{/if}
			{/each}
			<RaftMessages
				messages={view.messages}
				{places}
				{now}
				{speed}
				{playing}
				{moves}
				reduced={stage.reduced}
				{peek}
				{words}
			/>
			{#if view.partition && !peek}
				{@const tagWidth = textWidth(cutTag, 12.5, 'sans', 600) + 20}
				{#each places.cuts.slice(0, 1) as cut (cut.x)}
					<g
						class="cut-tag"
						transform="translate({cut.x - tagWidth / 2} {cut.y2 - 24})"
						data-mark="cut"
						data-seq={view.partition.seq}
						data-machine={cutOff}
						role="button"
						aria-label="{cutTag}, {t.heal}"
						tabindex="-1"
					>
						<rect width={tagWidth} height="25" rx="4" />
						<text x={tagWidth / 2} y="17">{cutTag}</text>
						<rect class="ring" x="-3.5" y="-3.5" width={tagWidth + 7} height="32" rx="7" />
					</g>
				{/each}
			{/if}
			{#if details && places.gauge}
				<g transform={translate(places.gauge)}
					><details.QuorumGauge
						quorum={view.quorum}
						{words}
						room={(places.log && places.log.x > 100 ? places.log.x : places.width) - places.gauge.x - 12}
					/></g
				>
			{/if}
			{#if details && places.log}
				<details.RaftLog
					{view}
					place={places.log}
					{moves}
					{words}
					divider={places.log.x > 100}
					touch={size === 'phone'}
					{onlog}
				/>
			{/if}
			{#if places.foot}
				<text class="leads" x={places.foot.x} y={places.foot.y}
					>{#if leader}{leader.machine}<tspan dx="6">{t.role.leader}</tspan><tspan class="votes" dx="6"
							>{fit(t.sub(leader), places.width - 110, 11)}</tspan
						>{:else}<tspan class="nobody">{view.quorum.holds ? t.nobody : t.cannot}</tspan>{/if}</text
				>
			{/if}
		</Drawing>
		{#if details && hasBeliefs}<details.RaftBeliefs {view} {words} now={textNow} />{/if}
	</div>
{/if}

<style>
	.raft {
		height: 100%;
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
		fill: var(--paper);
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

	.stub {
		fill: var(--ink);
		font: 500 12px/1 var(--mono);
		paint-order: stroke;
		stroke: var(--paper);
		stroke-width: 3px;
	}

	.stub.far {
		fill: var(--ink-3);
	}

	.leads {
		fill: var(--ink);
		font: 600 11.5px/1 var(--sans);
		text-anchor: middle;
	}

	.votes {
		fill: var(--ink-2);
		font-weight: 500;
		font-size: 11px;
	}

	.nobody {
		fill: var(--bad-ink);
	}
</style>
