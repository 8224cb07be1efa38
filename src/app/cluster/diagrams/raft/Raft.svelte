<!-- @component Builds the Raft diagram's view model from the cluster state, and renders it as a drawing or as text. -->
<script lang="ts">
	import { raftView } from '../../../../core/view/raft/raft.ts';
	import { raftText, withDisks, type TextAlternative } from '../../../../languages/narration/text-alternative.ts';
	import { veiledView } from '../../../../core/view/perspectives/veiled-view.ts';
	import type { DiagramProps } from '../diagram.ts';
	import { coarseTime } from '../diagram-props.ts';
	import { provideLastAction } from '../rows/last-action.svelte.ts';
	import { shapesOf } from '../shapes.ts';
	import RaftDiagram from './RaftDiagram.svelte';
	import DrawingOrText from '../frame/DrawingOrText.svelte';

	let {
		source,
		now,
		speed,
		playing,
		form,
		narrow,
		language,
		machines,
		log = false,
		beliefs = false,
		disks = false,
		still,
		live,
		subject,
		isAsked,
		hidesDiagnosis,
		onpick,
		onmenu
	}: DiagramProps = $props();
	provideLastAction(() => ({ source, now, language, still, hidesWhy: isAsked }));
	/** Maximum number of log entries shown in the drawing and in the text view. */
	const SHOWN = { picture: 5, table: 50 } as const;
	/** Index of the last visible log entry, or undefined to follow the end of the log. */
	let to = $state<number | undefined>();
	let view = $derived.by(() => {
		const window = form === 'text' ? { count: SHOWN.table } : { count: SHOWN.picture, ...(to !== undefined && { to }) };
		return raftView(veiledView(source.cluster, isAsked || hidesDiagnosis), shapesOf(machines), window);
	});
	let clusters = $derived(still?.frames);
	let frames = $derived(clusters?.map((frame) => raftView(frame, shapesOf(machines))));
	let moment = $derived(still?.moments[still.index]!.diagram === 'raft' && frames ? { ...still, frames } : undefined);

	function textAlternative(): TextAlternative {
		const text = raftText(view, language, playing ? coarseTime(now, speed) : now, isAsked);
		return disks ? withDisks(text, view, language) : text;
	}
</script>

<DrawingOrText {form} {narrow} {onpick} {textAlternative}>
	{#snippet drawn(size)}
		<RaftDiagram
			view={moment ? moment.frames[moment.index]! : view}
			still={moment}
			{live}
			{subject}
			{isAsked}
			{hidesDiagnosis}
			{now}
			{speed}
			{playing}
			{size}
			{language}
			{log}
			{beliefs}
			{disks}
			onlog={(wanted) => (to = wanted)}
			onfocus={onpick}
			{onmenu}
		/>
	{/snippet}
</DrawingOrText>
