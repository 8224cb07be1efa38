<!-- @component A diagram in an embed. Takes the session, and the part of the page that draws diagrams. -->
<script lang="ts">
	import type { BENCH } from '../parts.ts';
	import type { Session } from '../session.svelte.ts';
	import { useApp } from '../state.svelte.ts';

	interface Props {
		session: Session;
		bench: NonNullable<typeof BENCH.loaded>;
		/** Whether a click on a machine offers to break it. */
		hasMenu: boolean;
		/** There's room for rows only. */
		narrow: boolean;
	}

	let { session, bench, hasMenu, narrow }: Props = $props();
	const app = useApp();
	let area: HTMLElement;
	// svelte-ignore state_referenced_locally
	const { Size, providePlaces } = bench;
	const place = new Size();
	providePlaces(() => place);
	let Diagram = $derived(bench.diagramComponent(app.focus));
	let menu = $state.raw<{ machine: string; mark: Element } | undefined>();
	let speed = $derived(session.pace);
	let playing = $derived(session.status.playing);
	/** Below this height, the small form of a diagram says more than a part of the large one. */
	const LOW = 240;

	$effect(() => {
		void session.version;
		void app.focus;
		bench.ring(area, session.pointed);
	});
</script>

<div
	class="panel"
	id="diagram"
	role="tabpanel"
	aria-label={bench.nameOf(app.focus, app.language)}
	tabindex="-1"
	bind:this={area}
	use:place.observe
>
	{#if Diagram && session.machines.length > 0}
		<Diagram
			cluster={session.cluster}
			version={app.focus === 'raft' ? session.version + session.beats : session.version}
			now={session.now}
			{speed}
			{playing}
			form={place.height > 0 && place.height < LOW ? 'low' : 'full'}
			{narrow}
			language={app.language}
			machines={session.machines}
			eachBelief={false}
			watch={(watcher) => session.watch(watcher)}
			onpick={(seq) => session.glance(seq)}
			onmenu={(machine, mark) => {
				if (hasMenu) menu = { machine, mark };
			}}
		/>
	{/if}
</div>
{#if menu}
	<bench.NodeMenu {session} machine={menu.machine} mark={menu.mark} onclose={() => (menu = undefined)} />
{/if}

<style>
	.panel {
		height: 100%;
		background: var(--paper);
		overflow: auto;
	}
</style>
