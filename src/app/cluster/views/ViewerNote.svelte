<!--
	@component A banner that appears while the diagrams show a single manager's view, with a button that returns to the
	actual state.
-->
<script lang="ts">
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';

	let { session, viewer }: { session: Session; viewer: string } = $props();
	const settings = useSettings();
	let t = $derived(CLUSTER_TEXTS[settings.language].seenBy);
	let isStopped = $derived(session.facts.cluster.rafts.get(viewer)?.role === 'stopped');
</script>

<div class="believes">
	<Icon name="eye" />
	<p><strong>{t.as(viewer)}</strong> {isStopped ? t.asDown(viewer) : t.asText(viewer)}</p>
	<button class="button small" onclick={() => (session.selection.seenBy = { kind: 'swarm' })}>{t.back}</button>
</div>

<style>
	.believes {
		display: flex;
		align-items: center;
		gap: 0.625rem;
		min-height: 2.125rem;
		padding: 0.1875rem 0.75rem 0.1875rem 1rem;
		border-bottom: 1px solid var(--line);
		background: var(--honey-soft);
	}

	.believes p {
		flex: 1;
		line-height: 1.35;
	}

	.believes strong {
		margin-right: 0.375rem;
		font-weight: 600;
	}
</style>
