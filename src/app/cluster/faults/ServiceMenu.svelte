<!-- @component The menu of a service, with the details that the Replicas diagram leaves out. -->
<script lang="ts">
	import { replicasView } from '../../../core/view/replicas/replicas.ts';
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import InspectMenu from './InspectMenu.svelte';
	import type { MenuProps } from './menu-props.ts';
	import { useOfferedTerminals } from './offered-terminals.ts';
	import { serviceInspections } from './task-commands.ts';

	let { session, mark, onclose }: Omit<MenuProps, 'machine' | 'canBreak'> = $props();
	const settings = useSettings();
	const isOffered = useOfferedTerminals();
	let { replicas: t, breaking, comma } = $derived(CLUSTER_TEXTS[settings.language]);
	// svelte-ignore state_referenced_locally
	const name = mark.getAttribute('data-service');
	let view = $derived(replicasView(session.facts.cluster, (machine) => session.shapeOf(machine)));
	let band = $derived(view.services.find((one) => one.name === name));
	let ended = $derived(view.nodeRows.flatMap(({ history }) => history).filter(({ service }) => service === name));
	let preferred = $derived([session.terminals.shown, ...session.machines.map((one) => one.name)].filter(isOffered));
</script>

{#if band}
	{const { update } = $derived(band)}
	{const details = $derived([
		...(update ? [t.updating(update), t.progress(update, band.wanted)] : []),
		...t.policies(band),
		...(ended.length > 0 ? [t.earlier(ended.length)] : [])
	])}
	{const facts = $derived([
		[settings.t.fault.image, band.image],
		[breaking.look.ports, t.ports(band)]
	] as const)}
	<InspectMenu
		{session}
		{mark}
		name={band.name}
		status={session.isCauseHidden ? '' : t.run(band)}
		facts={facts.filter(([, value]) => value !== '')}
		note={session.isCauseHidden ? '' : details.join(comma)}
		inspections={serviceInspections(session.facts.cluster, band.name, preferred)}
		{onclose}
	/>
{/if}
