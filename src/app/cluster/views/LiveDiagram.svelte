<!-- @component Renders one diagram with the live state of a session. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
	import { diagramComponent, type DiagramProps } from '../diagrams/diagram.ts';
	import { provideActionListener } from '../diagrams/rows/last-action.svelte.ts';
	import { momentsOf } from '../explanation/moments.svelte.ts';
	import { recentMoments } from '../explanation/recent-moments.ts';
	import { isDiagnosisWithheld, subjectOfSession } from '../explanation/session-subject.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import type { DisplayedCluster } from './displayed-cluster.ts';

	interface Props extends Pick<DiagramProps, 'form' | 'narrow' | 'live' | 'onmenu'> {
		session: Session;
		name: DiagramName;
		drawn: DisplayedCluster;
		/**
		 * True if clicking the diagram may seek to an earlier time. Only enable this if the page has a way to return to the
		 * present.
		 */
		canLook?: boolean;
	}

	let { session, name, form, narrow, live, drawn, canLook = false, onmenu }: Props = $props();
	const { settings, workspace, lessonNav } = useApp();
	let Diagram = $derived(diagramComponent(name));
	// Derive each prop separately, so that a clock tick or heartbeat only updates the parts that depend on it.
	let source = $derived.by(() => {
		if (name === 'raft' || name === 'messages' || name === 'rollout') return { cluster: drawn('all') };
		return { cluster: drawn(name === 'app' || name === 'ingress' ? 'traffic' : 'changes') };
	});
	let now = $derived(session.selection.still?.t ?? session.now);
	let speed = $derived(session.playback.effectiveSpeed);
	let playing = $derived(session.playback.status.playing && !session.playback.status.resting);
	let images = $derived(workspace.isOpen('images'));
	let log = $derived(workspace.isOpen('log'));
	let beliefs = $derived(workspace.isOpen('beliefs'));
	let disks = $derived(workspace.isOpen('disks'));
	let still = $derived.by(() => {
		const shown = session.selection.still;
		// A manager's view and an incident replace the moment's cluster, and can't show what the moment knows.
		if (!shown || shown.cluster !== source.cluster) return undefined;
		return { moments: shown.story.moments, index: shown.index, frames: shown.frames };
	});
	let isAsked = $derived(workspace.step() !== undefined && lessonNav.guide.isAsked);
	// The subject is worked out anew after every change, so only pass it on when it differs.
	let present = $derived(subjectOfSession(session, isAsked));
	let subjectKey = $derived(JSON.stringify(present));
	let subject = $derived(subjectKey === '' ? undefined : untrack(() => present));
	let hidesDiagnosis = $derived(workspace.step() !== undefined && isDiagnosisWithheld(session));
	let latest = $derived.by(() => {
		// A manager's view only shows what that manager knows.
		const isLive = name === 'replicas' && !session.selection.still && source.cluster.seenBy === '';
		return isLive ? recentMoments(momentsOf(session).news?.story, now, speed) : [];
	});
	// The story is built anew after every event, so only pass it on when it has other moments.
	let latestKey = $derived(latest.map(({ at, statement }) => `${at.seq} ${statement.is}`).join());
	let recent = $derived(latestKey === '' ? undefined : untrack(() => latest));

	provideActionListener((text) => (momentsOf(session).namedAction = text));

	const watch: DiagramProps['watch'] = (watcher) => session.facts.watch(watcher);

	let hold: ReturnType<typeof setTimeout> | undefined;
	function onpick(seq: number | undefined): void {
		clearTimeout(hold);
		// Clear the selection after a short delay, so that the explanation line doesn't flicker as the pointer moves
		// between elements.
		if (seq === undefined) hold = setTimeout(() => session.selection.pinOnHover(undefined), 120);
		else session.selection.pinOnHover(seq);
	}
</script>

{#if Diagram}
	<!-- Pass the props individually. With a spread object, changing one prop would invalidate all of them. -->
	<Diagram
		{source}
		{now}
		{speed}
		{playing}
		{form}
		{narrow}
		language={settings.language}
		machines={session.machines}
		{images}
		{log}
		{beliefs}
		{disks}
		{still}
		{recent}
		{live}
		{subject}
		{isAsked}
		{hidesDiagnosis}
		{watch}
		{onpick}
		{onmenu}
		presentStep={() => session.facts.present.cluster.step.number}
		onlook={canLook ? (t) => void session.time.seek(t) : undefined}
	/>
{/if}
