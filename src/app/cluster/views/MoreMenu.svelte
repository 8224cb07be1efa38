<!-- @component The "More" button beside the diagram tabs. Its menu items are loaded lazily. -->
<script lang="ts">
	import Icon from '../../ui/icons/Icon.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { Lazy } from '../../ui/loading/lazy.svelte.ts';
	import Popover from '../../ui/widgets/Popover.svelte';

	let { session, oncut }: { session: Session; oncut: () => void } = $props();
	const settings = useSettings();
	let t = $derived(settings.t.diagram);
	let open = $state(false);

	const MORE_ROWS = new Lazy(() => import('./MoreRows.svelte'));
</script>

<Popover bind:open label={t.moreTitle} lazy={MORE_ROWS} closesOnChoice>
	{#snippet trigger(opens)}
		<button class="more" {@attach opens}>{t.more}<Icon name="chevron-down" size={14} /></button>
	{/snippet}
	{@const rows = MORE_ROWS.current}
	{#if rows}<rows.default {session} {oncut} />{/if}
</Popover>

<style>
	.more {
		display: inline-flex;
		align-items: center;
		gap: 0.25rem;
		padding: 0 0.625rem 0 0.875rem;
		color: var(--ink-2);
		white-space: nowrap;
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
