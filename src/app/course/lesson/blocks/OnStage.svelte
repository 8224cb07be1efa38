<!--
	@component Puts its content on the stage, in a step with `show="figure"`. The diagram returns as soon as the learner
	does something in the cluster.
-->
<script lang="ts">
	import { untrack, type Snippet } from 'svelte';
	import { useApp } from '../../../page/state/app-state.svelte.ts';

	let { children }: { children: Snippet } = $props();
	const { workspace, lessonNav } = useApp();
	const { guide } = lessonNav;
	let isWanted = $derived(guide.step.show?.includes('figure') === true && !guide.isTried && guide.faults.length === 0);

	$effect(() => {
		if (!isWanted) return;
		const own = children;
		workspace.figure = own;
		return () => {
			if (untrack(() => workspace.figure) === own) workspace.figure = undefined;
		};
	});
</script>
