<!-- @component Reserves space for the diagram until it has loaded. -->
<script lang="ts">
	import { useSettings } from '../../../settings/settings.svelte.ts';

	const settings = useSettings();
</script>

<section class={{ touch: settings.touch }} id="diagram" aria-label={settings.t.pane.diagram}></section>

<style>
	section {
		--bar: 2.5rem;
		flex: 1;
		background: linear-gradient(var(--panel) calc(var(--bar) - 1px), var(--line) 0 var(--bar), var(--paper) 0);
	}

	.touch {
		--bar: calc(2.75rem + 1px);
	}
</style>
