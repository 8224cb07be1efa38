<!-- @component A toolbar button that shows the number of active faults, and opens a list of them. -->
<script lang="ts">
	import { activeFaults } from '../../../core/view/diagnosis/active-faults.ts';
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Popover from '../../ui/widgets/Popover.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import BrokenList from './BrokenList.svelte';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let t = $derived(CLUSTER_TEXTS[settings.language].breaking);
	let open = $state(false);
	let broken = $derived(activeFaults(session.facts.cluster));
	let count = $derived(broken.length);
	/** Maximum length of the fault summary in the toolbar, in characters. A Chinese character counts as two. */
	const MAX_SUMMARY_LENGTH = 40;
	let texts = $derived(CLUSTER_TEXTS[settings.language]);
	let what = $derived(broken.map(texts.broken).join(texts.comma));
	let fits = $derived(what.replace(/\p{Script=Han}/gu, '..').length <= MAX_SUMMARY_LENGTH);
</script>

{#if count > 0}
	{#if fits}<span class="what">{what}</span>{/if}
	<Popover bind:open label={t.broken} align="end" role="dialog">
		{#snippet trigger(opens)}
			<button
				class="button ghost small alarm"
				title="{t.count(count)} (Alt+B)"
				aria-label={t.count(count)}
				data-key="B"
				{@attach opens}
			>
				<Icon name="bolt" /><span>{count}</span>
			</button>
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

	.what {
		display: none;
		color: var(--bad-ink);
		font-size: 0.8125rem;
	}

	/* Show the fault summary only if the toolbar is wide and doesn't contain the Raft diagram's extra buttons. */
	@container (min-width: 56rem) {
		:global(.tools:not(:has(.extra))) .what {
			display: inline;
		}
	}

	div {
		width: min(22rem, calc(100vw - 2.5rem));
		padding: 0.625rem 0.75rem 0.75rem;
	}
</style>
