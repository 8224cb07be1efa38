<!-- @component One diagram, connected to a session. -->
<script lang="ts">
	import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
	import { diagramComponent, type DiagramProps } from '../diagrams/diagram.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../page/state/app-state.svelte.ts';
	import type { Drawn } from './drawn.ts';

	interface Props extends Pick<DiagramProps, 'form' | 'narrow' | 'onmenu'> {
		session: Session;
		name: DiagramName;
		drawn: Drawn;
		/** The page has a way back from the past, so a click can lead there. */
		canLook?: boolean;
	}

	let { session, name, form, narrow, drawn, canLook = false, onmenu }: Props = $props();
	const { settings, workspace } = useApp();
	let Diagram = $derived(diagramComponent(name));
	// Each apart, so that a frame or a heartbeat only redraws what shows it.
	let cluster = $derived(drawn.cluster);
	let version = $derived.by(() => {
		if (name === 'raft' || name === 'messages' || name === 'rollout') return drawn.version + drawn.beats;
		return name === 'app' || name === 'ingress' ? drawn.version + session.facts.traffic : drawn.version;
	});
	let speed = $derived(session.playback.pace);
	let playing = $derived(session.playback.status.playing && !session.playback.status.resting);
	let images = $derived(workspace.isOpen('images'));
	let log = $derived(workspace.isOpen('log'));
	let beliefs = $derived(workspace.isOpen('beliefs'));

	const watch: DiagramProps['watch'] = (watcher) => session.facts.watch(watcher);

	let hold: ReturnType<typeof setTimeout> | undefined;
	function onpick(seq: number | undefined): void {
		clearTimeout(hold);
		// Passing over marks must not make the line flicker.
		if (seq === undefined) hold = setTimeout(() => session.selection.glance(undefined), 120);
		else session.selection.glance(seq);
	}
</script>

{#if Diagram}
	<!-- One by one, not spread: with a spread object every change of one would draw all of them anew. -->
	<Diagram
		{cluster}
		{version}
		now={session.now}
		{speed}
		{playing}
		{form}
		{narrow}
		language={settings.language}
		machines={session.machines}
		{images}
		{log}
		{beliefs}
		{watch}
		{onpick}
		{onmenu}
		presentStep={() => session.facts.present.cluster.step.number}
		onlook={canLook ? (t) => void session.time.look(t) : undefined}
	/>
{/if}
