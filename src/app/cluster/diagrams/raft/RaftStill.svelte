<!--
	@component Draws one moment of a story about the managers: who sends what to whom, and where a message is stopped.
	Screen readers get the same from the moment's sentence.
-->
<script lang="ts">
	import type { StillOf } from '../../../../core/view/moments/story.ts';
	import type { RaftManager as Manager, RaftViewModel } from '../../../../core/view/raft/raft.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import { raftText } from '../../../../languages/narration/text-alternative.ts';
	import type { DrawingProps } from '../diagram-props.ts';
	import Drawing from '../frame/Drawing.svelte';
	import { availableSpace } from '../frame/size.svelte.ts';
	import Machine from '../glyphs/Machine.svelte';
	import Patterns from '../glyphs/Patterns.svelte';
	import { translate } from '../motion.ts';
	import QuorumGauge from './QuorumGauge.svelte';
	import RaftManager from './RaftManager.svelte';
	import { raftStillLayout } from './still-layout.ts';
	import StillArc from './StillArc.svelte';
	import StillLabel from './StillLabel.svelte';

	interface Props extends Pick<DrawingProps<RaftViewModel>, 'size' | 'language' | 'onfocus' | 'onmenu'> {
		still: StillOf<RaftViewModel>;
	}

	let { still, size, language, onfocus, onmenu }: Props = $props();
	const uid = $props.id();
	// svelte-ignore state_referenced_locally
	const space = availableSpace(size, 1050, 350);
	let texts = $derived(CLUSTER_TEXTS[language]);
	let view = $derived(still.frames[still.index]!);
	let moment = $derived(still.moments[still.index]!);
	let layout = $derived(raftStillLayout(still, { width: space.width, height: space.height }, texts));

	/** A leader's votes from an earlier election would contradict a moment in which it has no majority. */
	const withoutOldVotes = (manager: Manager): Manager =>
		moment.statement.is === 'elected' ? manager : { ...manager, votes: { ...manager.votes, isPast: true } };
</script>

<div class="raft-still" class:centred={space.isStage} use:space.observe>
	<Drawing
		name={texts.raft.name}
		sentence={raftText(view, language).sentence}
		width={layout.width}
		height={layout.height}
		peek={false}
		{onfocus}
		{onmenu}
	>
		<Patterns id={uid} />
		{#each layout.cuts as { x, y1, y2, isRepaired } (x)}
			<path class="cut" class:repaired={isRepaired} d="M{x} {y1}V{y2}" />
		{/each}
		{#each layout.sides as { x, y, width, text, isMajority } (x)}
			<path class="bracket" d="M{x} {y - 4}v4h{width}v-4" />
			<text class="side" class:minority={!isMajority} x={x + width / 2} y={y + 15}>{text}</text>
		{/each}
		{#each layout.machines as place (place.name)}
			{@const manager = view.managers.find(({ machine }) => machine === place.name)}
			{@const mark =
				manager?.mark ?? [...view.workers, ...view.outsiders].find((one) => one.mark.machine === place.name)?.mark}
			{#if mark}
				<g
					class="place"
					class:dimmed={place.isDimmed}
					transform={translate(place)}
					data-mark="{manager ? 'manager' : 'worker'} {place.name}"
					data-machine={place.name}
					data-role={manager?.role}
					data-term={manager?.term}
					role="graphics-symbol"
					aria-label={manager ? texts.raft.label(manager) : texts.machine.label(mark)}
				>
					{#if manager}
						<RaftManager
							manager={withoutOldVotes(manager)}
							radius={layout.radius}
							{size}
							{texts}
							now={moment.at.t}
							reduced={false}
							hasTimedOut={moment.tag === 'timer' && moment.machines?.[0] === place.name}
							hatch="url(#{uid}-hatch)"
							label={{ y: place.label.y - place.y, width: place.label.width }}
						/>
					{:else}
						<Machine mark={{ ...mark, shape: 'worker' }} r={Math.min(20, layout.radius * 0.7)} ring />
						<text class="name" y={place.label.y - place.y + 13}>{place.name}</text>
					{/if}
				</g>
			{/if}
		{/each}
		<g aria-hidden="true">
			{#each layout.arcs as arc, i (i)}<StillArc {arc} />{/each}
			{#each layout.notes as note (note.machine)}<StillLabel label={note} hasTail />{/each}
			{#if layout.cutLabel}<StillLabel label={layout.cutLabel} />{/if}
			{#if layout.subject}<StillLabel label={layout.subject} isMono={layout.subject.isCommand} />{/if}
		</g>
		{#if layout.gauge}<QuorumGauge quorum={view.quorum} place={layout.gauge} />{/if}
	</Drawing>
</div>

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

	.dimmed {
		opacity: 0.4;
	}

	.cut {
		stroke: var(--bad);
		stroke-width: 3;
		stroke-dasharray: 9 5;
	}

	.repaired {
		stroke: var(--ok);
		stroke-width: 1.5;
		stroke-dasharray: 1 6;
		stroke-linecap: round;
	}

	.bracket {
		fill: none;
		stroke: var(--line-2);
	}

	text {
		fill: var(--ink-2);
		font: 500 12px/1 var(--sans);
		text-anchor: middle;
	}

	.minority {
		fill: var(--bad-ink);
	}

	.name {
		fill: var(--ink);
		font: 600 12px/1 var(--mono);
	}
</style>
