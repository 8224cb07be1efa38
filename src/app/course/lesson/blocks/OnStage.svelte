<!--
	@component Puts its content on the stage, in a step with `show="figure"` or when `show` is called. The diagram returns
	as soon as the learner does something in the cluster.
-->
<script lang="ts">
	import { untrack, type Snippet } from 'svelte';
	import { useApp } from '../../../state/app-state.svelte.ts';

	let { children }: { children: Snippet } = $props();
	const { workspace, lessonNav } = useApp();
	const { guide } = lessonNav;
	let actions = $derived(guide.faults.length + (lessonNav.session?.facts.present.cluster.commands.length ?? 0));
	/** The last call of `show`, with the number of commands and faults before it. */
	let request = $state.raw<{ actions: number }>();
	let isWanted = $derived(
		request?.actions === actions ||
			(guide.step.show?.includes('figure') === true && !guide.isTried && guide.faults.length === 0)
	);

	export function show(): void {
		request = { actions };
	}

	$effect(() => {
		// Each request shows the content again, because choosing a diagram removes it.
		void request;
		if (!isWanted) return;
		const own = children;
		workspace.figure = own;
		return () => {
			if (untrack(() => workspace.figure) === own) workspace.figure = undefined;
		};
	});
</script>
