<!-- @component Keeps the diagram of a moment in front while the moment is shown. The diagram draws it itself. -->
<script lang="ts">
	import { onDestroy } from 'svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import type { Still } from '../../simulation/session/stills.ts';

	let { still }: { still: Still } = $props();
	const { workspace } = useApp();

	$effect.pre(() => {
		workspace.ofMoment = still.story.moments[still.index]!.diagram;
	});
	onDestroy(() => (workspace.ofMoment = undefined));
</script>
