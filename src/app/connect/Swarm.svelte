<!-- @component One diagram of the real swarm, or its text. A click on a machine opens its terminal. -->
<script lang="ts">
	import type { ClusterViews } from '../cluster-views/parts.ts';
	import type { Session } from '../session/session.svelte.ts';
	import { useApp } from '../state/app-state.svelte.ts';
	import { withoutTerms } from './without-terms.ts';

	interface Props {
		session: Session;
		views: ClusterViews;
	}

	let { session, views }: Props = $props();
	const app = useApp();
	const { settings, workspace } = app;
	let area: HTMLElement;
	let height = $state(0);
	let Diagram = $derived(views.diagramComponent(workspace.focus));
	/** Below this height, the small form of a diagram says more than a part of the large one. */
	const LOW = 240;

	$effect(() => {
		void [session.facts.version, workspace.focus, settings.asText];
		views.ring(area, session.selection.pointed);
	});
</script>

<!-- A text that scrolls has to be reached by keyboard. -->
<div
	class="swarm"
	class:managers={workspace.focus === 'raft'}
	use:withoutTerms
	id="diagram"
	role="tabpanel"
	aria-label={settings.t.diagramNames[workspace.focus][0]}
	tabindex={settings.asText ? 0 : -1}
	bind:this={area}
	bind:clientHeight={height}
>
	{#if Diagram}
		<Diagram
			cluster={session.facts.cluster}
			version={session.facts.version}
			now={session.now}
			speed={1}
			playing
			form={settings.asText ? 'text' : height > 0 && height < LOW ? 'low' : 'full'}
			narrow={settings.touch}
			language={settings.language}
			machines={session.machines}
			eachBelief={false}
			watch={(watcher) => session.facts.watch(watcher)}
			onpick={(seq) => session.selection.glance(seq)}
			onmenu={(machine) => {
				if (session.machines.some(({ name }) => name === machine)) app.openTerminal(machine);
			}}
		/>
	{/if}
</div>

<style>
	.swarm {
		flex: 1;
		min-height: 0;
		background: var(--paper);
		overflow: auto;
	}

	/* Docker's API doesn't tell the managers' logs, terms and votes, nor who has answered a request. */
	.managers :global(.log),
	.managers
		:global(.twin .table:nth-of-type(1) :is(th, td):is(:nth-child(3), :nth-child(4), :nth-child(5), :nth-child(7))),
	.swarm :global(.ingress .beside) {
		display: none;
	}
</style>
