<!--
	@component Shows the editor to the left of the diagram or the terminals, with a draggable separator. `room` is their combined width
	in pixels.
-->
<script lang="ts">
	import { EDITOR_PANE } from '../../editor/lazy.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { saveValue, loadValue } from '../../storage/storage.ts';
	import Separator from '../../ui/widgets/Separator.svelte';

	let { session, room }: { session: Session; room: number } = $props();
	const settings = useSettings();
	const DEFAULT_SHARE = 0.41;
	/** Minimum width of the editor and of its neighbour, in pixels. */
	const MIN_WIDTH = 280;
	const isShare = (value: unknown): value is number => typeof value === 'number' && value > 0 && value < 1;

	let share = $state(loadValue('editor-share', isShare) ?? DEFAULT_SHARE);
	let minWidth = $derived(MIN_WIDTH * settings.scale);
	let width = $derived(Math.round(Math.min(room - minWidth, Math.max(minWidth, room * share))));
	let Editor = $derived(EDITOR_PANE.current?.default);

	function setShare(wanted: number): void {
		share = wanted;
		saveValue('editor-share', share);
	}
</script>

<div class="beside" style:width="{width}px">
	{#if Editor}<Editor {session} />{/if}
</div>
<Separator
	orientation="vertical"
	value={width}
	min={minWidth}
	max={room - minWidth}
	label={settings.t.terminal.editorWidth}
	onchange={(pixels) => setShare(pixels / room)}
	onreset={() => setShare(DEFAULT_SHARE)}
/>

<style>
	.beside {
		display: grid;
		grid-template: minmax(0, 1fr) / minmax(0, 1fr);
		flex: none;
	}
</style>
