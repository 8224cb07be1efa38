<!-- @component Reserves space for the diagram until it has loaded. -->
<script lang="ts">
	import { useSettings } from '../../settings/settings.svelte.ts';

	let {
		height
	}: { /** In pixels, including the toolbar. Defaults to the parent's height. */ height?: number | undefined } =
		$props();
	const settings = useSettings();
</script>

<section
	class:touch={settings.touch}
	style:flex={height === undefined ? 1 : `0 0 ${height}px`}
	id="diagram"
	aria-label={settings.t.pane.diagram}
></section>

<style>
	section {
		--bar: 2.5rem;
		background: linear-gradient(var(--panel) calc(var(--bar) - 1px), var(--line) 0 var(--bar), var(--paper) 0);
	}

	.touch {
		--bar: calc(2.75rem + 1px);
	}
</style>
