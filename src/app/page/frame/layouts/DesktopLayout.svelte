<!-- @component The layout for large windows, with the lesson to the left of the diagram and the terminal. -->
<script lang="ts">
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import Separator from '../../../ui/widgets/Separator.svelte';
	import Workbench from './Workbench.svelte';
	import type { LayoutProps } from './layout-props.ts';

	let { session, lesson, views }: LayoutProps = $props();
	const settings = useSettings();

	/** In pixels: the width that a debrief gets, and the width that it leaves to the diagram in a smaller window. */
	const [DEBRIEF, BESIDE_DEBRIEF] = [680, 700];
	let windowWidth = $state(innerWidth);
	/** A debrief is mostly text, so it takes room from the diagram, except while the editor needs that room. */
	let isDebrief = $derived(!!session.initial?.lesson?.incident && !session.isCauseHidden && !session.files.isOpen);
	let roomy = $derived(
		Math.max(settings.sizes.lesson, Math.min(DEBRIEF * settings.scale, windowWidth - BESIDE_DEBRIEF * settings.scale))
	);
	/** The width that the learner has dragged a debrief to. It isn't saved, because it wouldn't suit a lesson. */
	let dragged = $state<number>();
	let width = $derived(isDebrief ? (dragged ?? roomy) : settings.sizes.lesson);
</script>

<svelte:window bind:innerWidth={windowWidth} />

{#if lesson}<div class="lesson" style:width="{width}px">{@render lesson()}</div>{/if}
<div class="workspace"><Workbench {session} {views} /></div>
<!-- The separator is displayed between the panes, but comes last in the tab order. -->
{#if lesson}
	<Separator
		orientation="vertical"
		value={width}
		min={320 * settings.scale}
		max={Math.max(560 * settings.scale, isDebrief ? roomy : 0)}
		label={settings.t.pane.lessonWidth}
		onchange={(pixels) => (isDebrief ? (dragged = pixels) : settings.resize({ lesson: pixels }))}
		onreset={() => (isDebrief ? (dragged = undefined) : settings.resetSize('lesson'))}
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
