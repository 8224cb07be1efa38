<!-- @component Lists the active faults, with buttons to repair them individually or all at once. -->
<script lang="ts">
	import { activeFaults } from '../../../core/view/diagnosis/active-faults.ts';
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';

	let { session, onrepaired = () => {} }: { session: Session; onrepaired?: () => void } = $props();
	const settings = useSettings();
	let t = $derived(CLUSTER_TEXTS[settings.language].breaking);
	let broken = $derived(activeFaults(session.facts.cluster));
	let error = $state('');

	async function repair(fault: string): Promise<void> {
		const isLast = fault === 'repair' || broken.length <= 1;
		error = (await session.fault(fault)).error ?? '';
		if (error === '' && isLast) onrepaired();
	}
</script>

<h2>{t.broken}</h2>
<ul>
	{#each broken as one (one.undo)}
		{const text = $derived(CLUSTER_TEXTS[settings.language].broken(one))}
		<li>
			<span>{text}</span>
			<button class="button small" aria-label={t.repairThis(text)} onclick={() => void repair(one.undo)}>
				{t.repair}
			</button>
		</li>
	{/each}
</ul>
{#if error}<p class="error" role="alert">{error}</p>{/if}
<button class="button all" onclick={() => void repair('repair')}>{t.repairAll}</button>

<style>
	h2 {
		font-size: 0.8125rem;
		line-height: 1.5;
	}

	ul {
		margin: 0.375rem 0 0.75rem;
		padding: 0;
		list-style: none;
	}

	li {
		display: flex;
		align-items: center;
		justify-content: space-between;
		gap: 1rem;
		padding: 0.3125rem 0;
		border-bottom: 1px solid var(--line);
		font-size: 0.8125rem;
		line-height: 1.4;
	}

	li span {
		min-width: 0;
		overflow-wrap: anywhere;
	}

	li button {
		flex: none;
	}

	.error {
		margin-bottom: 0.5rem;
		color: var(--bad-ink);
	}
</style>
