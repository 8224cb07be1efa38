<!--
	@component The column of lesson text beside the cluster. If a question doesn't fit, the column widens, up to the full
	width of the frame.
-->
<script lang="ts">
	import { tick, type Snippet } from 'svelte';
	import { fromAction } from 'svelte/attachments';
	import { useApp } from '../state/app-state.svelte.ts';
	import { watchQuestions } from './questions.ts';

	let { children }: { children: Snippet } = $props();
	const { workspace } = useApp();
	let column = $state<HTMLElement>();
	let width = $state<'usual' | 'wide' | 'whole'>('usual');
	/** A test's film needs the cluster's place. */
	let shownWidth = $derived(width === 'whole' && workspace.testShow ? 'usual' : width);
	/** True if the reader has chosen to look at the cluster before answering. */
	let isClusterWanted = false;

	export function giveWay(): void {
		if (width !== 'whole') return;
		width = 'wide';
		isClusterWanted = true;
	}

	/** Returns true if the question and all its answers fit in the column without scrolling. */
	function answersFit(): boolean {
		const [question, answers, view] = ['[data-question]', '[data-question] [data-answers]', '.scroll'].map((part) =>
			column?.querySelector(part)?.getBoundingClientRect()
		);
		return !question || !answers || !view || answers.bottom - question.top <= view.height;
	}

	async function makeRoom(): Promise<void> {
		if (width === 'usual' && !answersFit()) width = 'wide';
		await tick();
		if (!isClusterWanted && !answersFit()) width = 'whole';
	}

	function answered(): void {
		width = 'usual';
		isClusterWanted = false;
	}
</script>

<div
	class="text {shownWidth}"
	bind:this={column}
	{@attach fromAction(watchQuestions, () => ({ makeRoom: () => void makeRoom(), answered }))}
>
	{@render children()}
</div>

<style>
	.text {
		display: grid;
		flex: none;
		grid-template: 100% / 100%;
		width: clamp(18.5rem, 40%, 26rem);
		border-right: 1px solid var(--line);
	}

	.wide {
		width: clamp(18.5rem, 58%, 36rem);
	}

	.whole {
		width: 100%;
		border: 0;
	}

	.whole + :global(.cluster) {
		display: none;
	}

	.whole :global([data-answers]) {
		display: grid;
		grid-template-columns: repeat(auto-fit, minmax(10rem, 1fr));
	}
</style>
