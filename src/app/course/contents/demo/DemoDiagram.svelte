<!-- @component Shows the replicas of the demo swarm, as a diagram or as text. -->
<script lang="ts" module>
	export { DemoSwarm } from './demo-swarm.svelte.ts';
</script>

<script lang="ts">
	import Replicas from '../../../cluster/diagrams/replicas/Replicas.svelte';
	import { providePanelSizes, Size } from '../../../cluster/diagrams/frame/size.svelte.ts';
	import { useSettings } from '../../../page/settings/settings.svelte.ts';
	import { SPEED, type DemoSwarm as Swarm } from './demo-swarm.svelte.ts';

	let { swarm, playing, asText }: { swarm: Swarm; playing: boolean; asText: boolean } = $props();
	const settings = useSettings();
	const place = new Size();
	providePanelSizes(() => place);
	const ignore = (): void => {};
</script>

<!-- The diagram is inert because it has no menus here. Screen readers use the caption and the text version. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div inert={!asText} tabindex={asText ? 0 : undefined} class:text={asText} use:place.observe>
	{#key swarm.facts}
		{#if place.width > 0}
			<Replicas
				cluster={swarm.facts.cluster}
				version={swarm.facts.version}
				now={swarm.now}
				speed={SPEED}
				{playing}
				form={asText ? 'text' : 'full'}
				narrow={place.width < 520}
				language={settings.language}
				machines={swarm.machines}
				watch={() => ignore}
				onpick={ignore}
				onmenu={ignore}
			/>
		{/if}
	{/key}
</div>

<style>
	div {
		height: 100%;
		overflow: hidden;
		color: var(--ink);
		font-size: 0.8125rem;
	}

	.text {
		overflow: auto;
		outline-offset: -3px;
	}
</style>
