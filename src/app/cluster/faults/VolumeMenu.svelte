<!-- @component The menu of a volume. It shows the volume's contents and users, and offers commands to inspect it. -->
<script lang="ts">
	import { shortId } from '../../../core/view/text/names.ts';
	import { volumesOn } from '../../../core/view/replicas/volumes.ts';
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import InspectMenu from './InspectMenu.svelte';
	import type { MenuProps } from './menu-props.ts';
	import { volumeInspections } from './task-commands.ts';

	let { session, mark, onclose }: Omit<MenuProps, 'machine' | 'canBreak'> = $props();
	const settings = useSettings();
	let texts = $derived(CLUSTER_TEXTS[settings.language].volumes);
	// svelte-ignore state_referenced_locally
	const [, machine = '', name] = /^volume (\S+) (.*)$/s.exec(mark.getAttribute('data-mark') ?? '') ?? [];
	let volume = $derived(volumesOn(session.facts.cluster, machine, []).find((one) => one.name === name));
</script>

{#if volume}
	<InspectMenu
		{session}
		{mark}
		name={volume.kind === 'anonymous' ? shortId(volume.name) : volume.name}
		status={texts.kind[volume.kind]}
		facts={[]}
		note={texts.label(volume)}
		inspections={volumeInspections(session.facts.cluster, volume)}
		{onclose}
	/>
{/if}
