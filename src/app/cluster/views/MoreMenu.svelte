<!-- @component The "More" button beside the diagram tabs. Its menu items are loaded lazily. -->
<script lang="ts">
	import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { Lazy } from '../../ui/loading/lazy.svelte.ts';
	import Popover from '../../ui/widgets/Popover.svelte';

	let { session, tabs, oncut }: { session: Session; tabs: readonly DiagramName[]; oncut: () => void } = $props();
	const { settings, workspace } = useApp();
	let hasNews = $derived(workspace.isQuiet && workspace.diagram.unseen.some((name) => !tabs.includes(name)));
	let t = $derived(settings.t.diagram);
	let open = $state(false);

	const MORE_ROWS = new Lazy(() => import('./MoreRows.svelte'));
</script>

<Popover bind:open label={t.moreTitle} lazy={MORE_ROWS} closesOnChoice>
	{#snippet trigger(opens)}
		<button class="more" aria-label={hasNews ? t.withNews(t.more) : undefined} {@attach opens}>
			{t.more}{#if hasNews}<span class="dot"></span>{/if}<Icon name="chevron-down" size={14} />
		</button>
	{/snippet}
	{const rows = $derived(MORE_ROWS.current)}
	{#if rows}<rows.default {session} {tabs} {oncut} />{/if}
</Popover>

<style>
	.more {
		position: relative;
		display: inline-flex;
		align-items: center;
		gap: 0.25rem;
		padding: 0 0.625rem 0 0.875rem;
		color: var(--ink-2);
		white-space: nowrap;
	}

	.dot {
		position: absolute;
		top: calc(50% - 0.625rem);
		right: 0.3125rem;
		border: 0.21875rem solid var(--d1);
		border-radius: 50%;
	}

	.more:hover,
	.more:global([aria-expanded='true']) {
		background: var(--hover);
		color: var(--ink);
	}

	.more:focus-visible {
		outline-offset: -3px;
	}

	@container (max-width: 26rem) {
		.more {
			padding: 0 0.25rem 0 0.4375rem;
		}
	}
</style>
