<!-- @component The diagram panel for a real swarm. Clicking a machine opens its terminal. -->
<script lang="ts">
	import DiagramTabs from '../cluster/views/DiagramTabs.svelte';
	import type { ClusterViews } from '../cluster/views/lazy.ts';
	import { offerTerminals } from '../cluster/faults/offered-terminals.ts';
	import type { Session } from '../simulation/session/session.svelte.ts';
	import type { ConnectState } from './connect-state.svelte.ts';
	import { withoutTerms } from './without-terms.ts';

	interface Props {
		app: ConnectState;
		session: Session;
		views: ClusterViews;
	}

	let { app, session, views }: Props = $props();
	let { settings, workspace } = $derived(app);
	// Don't let menus type commands into the terminals, because we can't tell which program is running in a real shell.
	offerTerminals(() => []);

	function openTerminal(machine: string): void {
		if (session.machines.some(({ name }) => name === machine)) app.openTerminal(machine);
	}
</script>

<div class="bar">
	<DiagramTabs names={app.names} />
	<button
		class="button ghost small"
		aria-pressed={settings.asText}
		onclick={() => settings.setAsText(!settings.asText)}
	>
		{settings.t.diagram.asText}
	</button>
</div>
<div class={['swarm', { managers: workspace.focus === 'raft' }]} {@attach withoutTerms}>
	<views.Diagrams {session} isStage hasBar={false} onmachine={openTerminal} />
</div>

<style>
	.bar {
		display: flex;
		justify-content: space-between;
		flex: none;
		min-height: 2.5rem;
		padding: 0 0.5rem;
		border-bottom: 1px solid var(--line);
		background: var(--panel);
	}

	.button {
		flex: none;
		align-self: center;
	}

	.button[aria-pressed='true'] {
		background: var(--sunk);
		color: var(--ink);
	}

	.swarm {
		display: contents;
	}

	/* Hide the managers' Raft logs, terms and votes, because Docker's API doesn't expose them. */
	.managers :global(.log),
	.managers
		:global(
			.text-view .table:nth-of-type(1) :is(th, td):is(:nth-child(3), :nth-child(4), :nth-child(5), :nth-child(7))
		) {
		display: none;
	}
</style>
