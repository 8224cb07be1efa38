<!-- @component Renders a step's blocks in order, and scrolls newly revealed blocks into view. -->
<script lang="ts">
	import type { Block } from '../../../core/lesson/lesson-types.ts';
	import { runsOf } from '../../catalog/step-run.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { componentOf } from './blocks.ts';
	import FaultCommand from './commands/FaultCommand.svelte';
	import { showNew } from './scrolling.ts';
	import type { Announcer } from './announcer.svelte.ts';

	interface Props {
		session: Session;
		/** The blocks to show. The remaining blocks are hidden because they would reveal a result. */
		open: readonly Block[];
		announcer: Announcer;
	}

	let { session, open, announcer }: Props = $props();
	const { lessonNav } = useApp();
	const { guide } = lessonNav;
	let { step, since } = $derived(guide);

	/** The latest run of each command block, at the displayed time. */
	let runs = $derived(runsOf(step, session.facts.cluster.commands, since, session.notes.clicks));

	/**
	 * The blocks in display order. A resolved prediction moves below the command that decided it, and moves back if that
	 * command is undone.
	 */
	let placed = $derived(
		step.blocks
			.map((block, i) => {
				const below = block.type === 'predict' ? session.notes.verdictsBelow[`${step.id}/${i}`] : undefined;
				const hasRun = below !== undefined && (below <= guide.lastAction || guide.runs.has(below));
				return { block, i, place: hasRun ? below + 0.5 : i };
			})
			.sort((a, b) => a.place - b.place)
	);

	const nameOf = (block: Block): string =>
		block.type === 'command' ? block.command.text.replace(/\{\{.*/s, '…') : block.type === 'fault' ? block.text : '';

	function appear(element: HTMLElement): void {
		if (!announcer.isEnabled) return;
		showNew(element);
		announcer.react(element);
	}
</script>

{#snippet placedBlock(block: Block, i: number, place: number = i)}
	{@const BlockView = componentOf(block)}
	<!-- Render the wrapper even while its component is loading, so that the block isn't later announced as new. -->
	{#if open.includes(block)}
		<div
			class="block"
			data-ahead={place > guide.lastAction ? '' : undefined}
			data-next={i === guide.nextAction?.index ? nameOf(block) : undefined}
			{@attach appear}
		>
			{#if BlockView}<BlockView
					{session}
					{step}
					{block}
					id={`${step.id}/${i}`}
					{since}
					{placedBlock}
					run={block === guide.askedFor && runs.get(i)?.code === 0 ? undefined : runs.get(i)}
				/>{/if}
		</div>
	{/if}
{/snippet}

{#each placed as { block, i, place } (`${step.id}/${i}/${place}`)}
	<!-- Skip blocks that belong to a "Your turn" exercise, which renders them itself. -->
	{#if !block.turn}{@render placedBlock(block, i, place)}{/if}
{/each}
{#each guide.repairs as text (text)}
	<div class="block" data-next={text} {@attach appear}><FaultCommand {session} {text} done={undefined} /></div>
{/each}

<style>
	.block:empty {
		display: none;
	}
</style>
