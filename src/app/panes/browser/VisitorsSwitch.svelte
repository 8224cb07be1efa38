<!-- @component Sends visitors to the page in the Browser tab, stops them, and counts them. -->
<script lang="ts">
	import { quoteArguments } from '../../../core/formats/shell-quote.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../page/settings/settings.svelte.ts';

	let { session, site }: { session: Session; site: string } = $props();
	const settings = useSettings();
	let t = $derived(settings.t.web.visitors);
	let coming = $derived.by(() => {
		// Visitors who are served only count as beats.
		void [session.facts.version, session.facts.beats];
		return [...session.facts.cluster.visitors.values()].filter(({ everyMs }) => everyMs > 0).map(({ tally }) => tally);
	});
	const sum = (key: 'served' | 'failed'): number => coming.reduce((total, tally) => total + tally[key], 0);

	function toggle(): void {
		const machine = [...session.facts.cluster.machines.values()].find(({ power, paused }) => power === 'on' && !paused);
		// If the simulation has stopped, the page says so.
		if (machine)
			session.run(machine.name, quoteArguments(['visitors', coming.length > 0 ? 'off' : site])).catch(() => {});
	}
</script>

<span class="visitors">
	{#if coming.length > 0}<span>{t.count(sum('served'), sum('failed'))}</span>{/if}
	<button class="button small" onclick={toggle}>{coming.length > 0 ? t.stop : t.send}</button>
</span>

<style>
	.visitors {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		margin-left: auto;
		font-variant-numeric: tabular-nums;
	}
</style>
