<!-- @component Draws the quorum, and in the machines' rows each manager's role, its timer and the latest exchange. -->
<script lang="ts">
	import { isStranded } from '../../../../core/view/raft/leaders.ts';
	import type { RaftManager, RaftViewModel } from '../../../../core/view/raft/raft.ts';
	import type { Subject } from '../../../../core/view/subject.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import { raftSentence } from '../../../../languages/narration/text-alternative.ts';
	import { coarseTime, type DrawingProps } from '../diagram-props.ts';
	import Empty from '../frame/Empty.svelte';
	import { TravelClock } from '../frame/travel-clock.svelte.ts';
	import Labels from '../glyphs/Labels.svelte';
	import type { FrameRow } from '../rows/frame.ts';
	import { subtitlesOf, type Subtitle } from '../rows/row-head.ts';
	import { RowSpace } from '../rows/row-space.svelte.ts';
	import Row from '../rows/Row.svelte';
	import Rows from '../rows/Rows.svelte';
	import SmallTasks from '../rows/SmallTasks.svelte';
	import { beliefsOf } from './beliefs.ts';
	import Disks from './Disks.svelte';
	import Exchange from './Exchange.svelte';
	import FaultyLink from './FaultyLink.svelte';
	import QuorumPanel from './QuorumPanel.svelte';
	import { raftLayout } from './raft-layout.ts';
	import RaftLog from './RaftLog.svelte';
	import Timers from './Timers.svelte';

	interface Props extends DrawingProps<RaftViewModel> {
		log?: boolean;
		beliefs?: boolean;
		disks?: boolean;
		/** True while a prediction is open, whose answer the diagram mustn't give away. */
		isAsked?: boolean | undefined;
		hidesDiagnosis?: boolean | undefined;
		subject?: Subject | undefined;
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
		disks = false,
		still,
		live,
		isAsked = false,
		hidesDiagnosis = false,
		subject,
		onlog,
		onfocus,
		onmenu
	}: Props = $props();
	// svelte-ignore state_referenced_locally
	const space = new RowSpace(size, () => (still?.frames ?? [view]).map(({ replicas }) => replicas));
	const clock = new TravelClock(() => ({ live, still }), space.motion);
	let texts = $derived(CLUSTER_TEXTS[language]);
	let t = $derived(texts.raft);
	let moment = $derived(still?.moments[still.index]);
	let beat = $derived(live?.beat);
	let moves = $derived(space.motion.moves(speed));
	let textNow = $derived(moment ? moment.at.t : playing ? Math.max(view.now, coarseTime(now, speed)) : now);
	/** The bars move ten times a second, which is less than a pixel at a time. */
	let grain = $derived(100 * Math.max(speed, 0.1));
	let barNow = $derived(moment || space.motion.reduced ? textNow : Math.floor(now / grain) * grain);
	let layout = $derived(
		raftLayout(view, {
			...space.box,
			texts,
			language,
			now: textNow,
			log,
			beliefs,
			disks,
			isAsked,
			hidesDiagnosis,
			subject,
			still
		})
	);

	const managerIn = ({ node: { mark } }: FrameRow): RaftManager | undefined =>
		view.managers.find(({ machine }) => machine === mark.machine && !mark.isFormer);

	function subtitlesFor(row: FrameRow, manager: RaftManager | undefined): Subtitle[] {
		const usual = subtitlesOf(row.node, texts);
		if (!manager || manager.role === 'stopped' || manager.mark.isStranded) return usual;
		return [...t.subtitles(manager).map((text) => ({ text, isFault: false })), ...usual];
	}

	function labelOf(row: FrameRow, manager: RaftManager | undefined): string {
		const { disk } = layout.disks.find((one) => one.disk.machine === row.node.mark.machine) ?? {};
		const stored = disk ? [t.disk.content[disk.kind][0], t.disk.loss(disk)[0]] : [];
		if (!manager) return [texts.machine.label(row.node.mark), ...stored].join(texts.comma);
		const believed = beliefs && view.seenBy === '' ? beliefsOf(view, manager.machine, texts, isAsked) : [];
		return [t.label(manager, isAsked), ...believed.map(({ wordings }) => wordings[0]), ...stored].join(texts.comma);
	}

	function emphasisOf({ node: { mark } }: FrameRow): 'subject' | 'usual' {
		return moment?.machines?.[0] === mark.machine ? 'subject' : 'usual';
	}
</script>

{#if view.replicas.nodeRows.length === 0}
	<Empty title={t.none.title} text={t.none.text} command="docker swarm init" />
{:else}
	<Rows
		view="raft"
		sentence={raftSentence(view, language, isAsked)}
		{space}
		frame={layout.frame}
		height={layout.height}
		cluster={view.replicas}
		{texts}
		{onfocus}
		{onmenu}
	>
		<QuorumPanel panel={layout.panel} isLed={view.quorum.hasLeader && !isStranded(view) && view.managers.length > 0} />
		{#each layout.frame.rows as row (row.key)}
			{const manager = $derived(managerIn(row))}
			{const { machine, isFormer, seq } = $derived(row.node.mark)}
			<Row
				{row}
				head={layout.frame.head}
				subtitles={subtitlesFor(row, manager)}
				label={labelOf(row, manager)}
				emphasis={emphasisOf(row)}
				raftRole={manager?.role}
				{moves}
				reduced={space.motion.reduced}
				data-mark={isFormer ? `node ${row.key}` : `${manager ? 'manager' : 'worker'} ${machine}`}
				data-seq={manager?.seq ?? seq}
				data-role={manager?.role}
				data-term={manager?.term}
			/>
		{/each}
		{#each layout.links as link (`${link.fault.a} ${link.fault.b}`)}<FaultyLink
				{link}
				label={t.link(link.fault)}
			/>{/each}
		<Timers timers={layout.timers} now={barNow} moves={moves && playing && !still} />
		{#each layout.exchanges as exchange (exchange.script.key)}
			<Exchange
				{exchange}
				{moves}
				stages={clock.travel?.stages ?? []}
				share={clock.share}
				beat={beat?.topic !== 'request' && beat?.machine === exchange.script.machine ? beat : undefined}
			/>
		{/each}
		{#if layout.log}<RaftLog
				log={view.log}
				layout={layout.log}
				headings={layout.frame.headings}
				{moves}
				{texts}
				{onlog}
			/>{/if}
		<Disks disks={layout.disks} />
		<SmallTasks tasks={layout.tasks} {moves} />
		<g class="words" aria-hidden="true"><Labels labels={layout.labels} /></g>
	</Rows>
{/if}

<style>
	.words {
		pointer-events: none;
	}
</style>
