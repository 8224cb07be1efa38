<!-- @component A diagram in an embed. Takes the session, and the part of the page that draws diagrams. -->
<script lang="ts">
	import type { ClusterViews } from '../cluster-views/parts.ts';
	import type { Session } from '../session/session.svelte.ts';
	import { useApp } from '../state/app-state.svelte.ts';

	interface Props {
		session: Session;
		views: ClusterViews;
		/** Whether a click on a machine offers to break it. */
		hasMenu: boolean;
		/** There's room for rows only. */
		narrow: boolean;
	}

	let { session, views, hasMenu, narrow }: Props = $props();
	const { settings, workspace } = useApp();
	let area: HTMLElement;
	// svelte-ignore state_referenced_locally
	const { Size, providePlaces } = views;
	const place = new Size();
	providePlaces(() => place);
	let Diagram = $derived(views.diagramComponent(workspace.focus));
	let menu = $state.raw<{ machine: string; mark: Element } | undefined>();
	let speed = $derived(session.playback.pace);
	let playing = $derived(session.playback.status.playing);
	/** Below this height, the small form of a diagram says more than a part of the large one. */
	const LOW = 240;

	$effect(() => {
		void session.facts.version;
		void workspace.focus;
		views.ring(area, session.selection.pointed);
	});
</script>

<div
	class="panel"
	id="diagram"
	role="tabpanel"
	aria-label={settings.t.diagramNames[workspace.focus][0]}
	tabindex="-1"
	bind:this={area}
	use:place.observe
>
	{#if Diagram && session.machines.length > 0}
		<Diagram
			cluster={session.facts.cluster}
			version={workspace.focus === 'raft' ? session.facts.version + session.facts.beats : session.facts.version}
			now={session.now}
			{speed}
			{playing}
			form={place.height > 0 && place.height < LOW ? 'low' : 'full'}
			{narrow}
			language={settings.language}
			machines={session.machines}
			eachBelief={false}
			watch={(watcher) => session.facts.watch(watcher)}
			onpick={(seq) => session.selection.glance(seq)}
			onmenu={(machine, mark) => {
				if (hasMenu) menu = { machine, mark };
			}}
		/>
	{/if}
</div>
{#if menu}
	<views.NodeMenu {session} machine={menu.machine} mark={menu.mark} onclose={() => (menu = undefined)} />
{/if}

<style>
	.panel {
		height: 100%;
		background: var(--paper);
		overflow: auto;
	}
</style>
