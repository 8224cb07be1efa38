<!-- @component Starts or stops simulated visitors for the page in the Browser tab, and shows their request counts. -->
<script lang="ts">
	import { quoteArguments } from '../../../core/formats/shell-quote.ts';
	import { visitCounts } from '../../../core/view/reducers/visitors.ts';
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
	import { visitorsSecond } from '../../../core/view/requests/redraw-key.ts';
	import { firstRunningMachine } from '../../../core/view/running.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { LAZY_CLUSTER_TEXTS } from '../../settings/texts.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { WEB_TEXTS } from './texts.ts';

	let { session, site }: { session: Session; site: string } = $props();
	const settings = useSettings();
	let t = $derived(WEB_TEXTS[settings.language].visitors);
	/** Strips the scheme and path from a site's address, leaving its host or port. */
	const hostOf = (address: string): string => address.replace(/^https?:\/\//, '').split('/')[0] || '80';
	// Update the count on the same tick as the diagram's visitor strip, so that both show the same number.
	let second = $derived.by(() => {
		const {
			facts,
			now,
			playback: { effectiveSpeed: pace, status }
		} = session;
		return visitorsSecond({ cluster: facts.cluster, now, speed: pace, playing: status.playing && !status.resting });
	});
	let activeVisitors = $derived.by(() => {
		void second;
		return [...session.facts.cluster.visitors.values()].filter(({ everyMs }) => everyMs > 0);
	});
	/** Request counts for the displayed site only. */
	let counts = $derived.by(() => {
		const own =
			activeVisitors.find((one) => one.site === site) ??
			activeVisitors.find((one) => hostOf(one.site) === hostOf(site));
		return own && visitCounts([own]);
	});

	function toggle(): void {
		const machine = firstRunningMachine(session.facts.cluster.machines);
		if (machine)
			session.unawaited(session.run(machine, quoteArguments(['visitors', activeVisitors.length > 0 ? 'off' : site])));
	}
</script>

<span class="visitors">
	{#if counts?.total && LAZY_CLUSTER_TEXTS[settings.language].current}<span>
			{CLUSTER_TEXTS[settings.language].visitors.count(counts)}
		</span>{/if}
	<button class="button small" onclick={toggle}>{activeVisitors.length > 0 ? t.stop : t.send}</button>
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
