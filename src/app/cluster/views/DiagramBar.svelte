<!-- @component The toolbar above the diagram, with the tabs, the "More" menu and the current diagram's buttons. -->
<script lang="ts">
	import { diagramsOf, type DiagramName } from '../../../core/lesson/lesson-types.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import type { Snippet } from 'svelte';
	import DiagramTabs from './DiagramTabs.svelte';
	import MoreMenu from './MoreMenu.svelte';
	import { FIXED_TAB_COUNT } from './tabs.ts';

	interface Props {
		session: Session;
		/** Called when the learner selects the tool for drawing a network partition. */
		oncut: () => void;
		/** Content to show to the left of the toolbar's buttons. */
		children: Snippet;
	}

	let { session, oncut, children }: Props = $props();
	const { settings, workspace, lessonNav, router } = useApp();
	let t = $derived(settings.t.diagram);

	let visited = { step: '', names: new Set<DiagramName>() };
	/**
	 * A diagram from the "More" menu also gets a tab while it's displayed, or if the lesson features it. A puzzle only has
	 * tabs for the diagrams that it has shown.
	 */
	let tabs = $derived.by(() => {
		const all = diagramsOf(session.shape);
		const lesson = router.route.page === 'lesson' && !settings.touch ? lessonNav.lesson : undefined;
		const view = lesson?.steps[lessonNav.step]?.view;
		if (lesson && workspace.isQuiet) {
			const step = workspace.step()!.key;
			const before = visited.step === step ? visited.names : [];
			visited = { step, names: new Set([...before, workspace.focus]) };
			return all.filter((name) => name === view || visited.names.has(name));
		}
		const wanted = [workspace.focus, view, lesson?.view[0]];
		return all.filter((name, i) => i < FIXED_TAB_COUNT || wanted.includes(name));
	});
	let managers = $derived(session.facts.cluster.managers().length);
	/** While the Raft diagram is displayed, show the toggles for its optional sections in the toolbar. */
	let extras = $derived(
		workspace.focus === 'raft' && !settings.asText && !workspace.isQuiet
			? (['log', 'beliefs'] as const).slice(0, managers)
			: []
	);
</script>

<div class={['bar', { touch: settings.touch }]}>
	<DiagramTabs names={tabs} />
	<MoreMenu {session} {tabs} {oncut} />
	<div class="tools">
		{@render children()}
		{#each extras as extra (extra)}
			{const isOpen = $derived(workspace.isOpen(extra))}
			<button class="button ghost small extra" aria-pressed={isOpen} onclick={() => workspace.setOpen(extra, !isOpen)}>
				<Icon name={isOpen ? 'check' : 'add'} size={14} />{t.extras[extra]}
			</button>
		{/each}
		{#if !workspace.isQuiet || settings.asText}<button
				class="button ghost small text"
				aria-pressed={settings.asText}
				aria-label={t.asText}
				title={`${t.asText} (Alt+X)`}
				onclick={() => settings.setAsText(!settings.asText)}
			>
				<Icon name="list" /><span>{t.asText}</span>
			</button>{/if}
		{#if workspace.enlarged === 'diagram'}
			<button
				class="icon-button"
				aria-label={settings.t.pane.shrink}
				title={`${settings.t.pane.shrink} (Alt+Z)`}
				onclick={() => (workspace.enlarged = undefined)}
			>
				<Icon name="shrink" />
			</button>
		{/if}
	</div>
</div>

<style>
	.bar {
		display: flex;
		align-items: stretch;
		height: 2.5rem;
		padding: 0 0.5rem;
		border-bottom: 1px solid var(--line);
		background: var(--panel);
		container-type: inline-size;
	}

	.touch {
		height: calc(2.75rem + 1px);
		padding: 0 0.25rem;
	}

	.bar > :global(.frame) {
		flex: none;
	}

	.tools {
		display: flex;
		flex: none;
		align-items: center;
		gap: 0.25rem;
		margin-left: auto;
	}

	.extra {
		gap: 0.3125rem;
	}

	.button[aria-pressed='true'] {
		background: var(--sunk);
		color: var(--ink);
	}

	.text :global(svg) {
		display: none;
	}

	/*
	 * In a narrow toolbar, hide the extra toggles to make space for the tabs. They're also available in the "More" menu.
	 */
	@container (max-width: 50rem) {
		.tools:has(.extra + .extra) .text span {
			display: none;
		}

		.tools:has(.extra + .extra) .text :global(svg) {
			display: block;
		}
	}

	@container (max-width: 41rem) {
		.extra + .extra {
			display: none;
		}
	}

	@container (max-width: 32rem) {
		.extra,
		.text span {
			display: none;
		}

		.button.text {
			min-width: var(--hit);
			padding: 0;
		}

		.text :global(svg) {
			display: block;
		}
	}
</style>
