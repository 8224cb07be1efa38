<!-- @component For large windows: the lesson at the left of the diagram and the terminal. -->
<script lang="ts">
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Separator from '../../../ui/widgets/Separator.svelte';
	import Bench from './Bench.svelte';
	import type { Panes } from './panes.ts';

	let { session, lesson, views }: Panes = $props();
	const settings = useSettings();
</script>

{#if lesson}<div class="lesson" style:width="{settings.sizes.lesson}px">{@render lesson()}</div>{/if}
<div class="workspace"><Bench {session} {views} /></div>
<!-- Last in the order of focus; its place is between the two. -->
{#if lesson}
	<Separator
		orientation="vertical"
		value={settings.sizes.lesson}
		min={320 * settings.scale}
		max={560 * settings.scale}
		label={settings.t.pane.lessonWidth}
		onchange={(width) => settings.resize({ lesson: width })}
		onreset={() => settings.resetSize('lesson')}
	/>
{/if}

<style>
	.lesson {
		display: grid;
		flex: none;
		min-height: 0;
	}

	.workspace {
		order: 1;
		display: flex;
		flex: 1;
		min-width: 0;
	}
</style>
