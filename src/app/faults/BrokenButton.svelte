<!-- @component How many things are broken, in the bar above the diagrams. Opens the list of them. -->
<script lang="ts">
	import { brokenNow } from '../../core/view/broken.ts';
	import Icon from '../icons/Icon.svelte';
	import { useSettings } from '../settings/settings.svelte.ts';
	import Popover from '../widgets/Popover.svelte';
	import type { Session } from '../session/session.svelte.ts';
	import BrokenList from './BrokenList.svelte';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let t = $derived(settings.t.breaking);
	let open = $state(false);
	let count = $derived.by(() => {
		void session.facts.version;
		return brokenNow(session.facts.cluster).length;
	});
</script>

{#if count > 0}
	<Popover bind:open label={t.broken} align="end" role="dialog">
		{#snippet trigger(opens)}
			<button
				class="button ghost small alarm"
				title="{t.count(count)} (B)"
				aria-label={t.count(count)}
				data-key="B"
				{@attach opens}><Icon name="bolt" /><span>{count}</span></button
			>
		{/snippet}
		<div><BrokenList {session} onrepaired={() => (open = false)} /></div>
	</Popover>
{/if}

<style>
	.button.small.alarm {
		color: var(--bad-ink);
	}

	span {
		font-variant-numeric: tabular-nums;
	}

	div {
		width: min(22rem, calc(100vw - 2.5rem));
		padding: 0.625rem 0.75rem 0.75rem;
	}
</style>
