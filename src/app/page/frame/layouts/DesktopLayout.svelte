<!-- @component The layout for large windows, with the lesson to the left of the diagram and the terminal. -->
<script lang="ts">
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import Separator from '../../../ui/widgets/Separator.svelte';
	import Workbench from './Workbench.svelte';
	import type { LayoutProps } from './layout-props.ts';

	let { session, lesson, views }: LayoutProps = $props();
	const settings = useSettings();
</script>

{#if lesson}<div class="lesson" style:width="{settings.sizes.lesson}px">{@render lesson()}</div>{/if}
<div class="workspace"><Workbench {session} {views} /></div>
<!-- The separator is displayed between the panes, but comes last in the tab order. -->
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
