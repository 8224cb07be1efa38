<!-- @component Renders a step's blocks in order, scrolls new ones into view, and shrinks finished ones. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import type { Block } from '../../../core/lesson/lesson-types.ts';
	import { runsOf } from '../../catalog/step-run.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { componentOf } from './blocks.ts';
	import { faultName } from './commands/fault-name.ts';
	import FaultCommand from './commands/FaultCommand.svelte';
	import { Shrinker } from './done/shrinker.ts';
	import { showNew } from './scrolling.ts';
	import type { Announcer } from './announcer.svelte.ts';

	interface Props {
		session: Session;
		/** The blocks to show. The remaining blocks are hidden because they would reveal a result. */
		open: readonly Block[];
		announcer: Announcer;
		/** False if the step plays itself, so that the reader may be anywhere in it. */
		canShrink: boolean;
	}

	let { session, open, announcer, canShrink }: Props = $props();
	const { lessonNav, settings } = useApp();
	const { guide } = lessonNav;
	let { step, since } = $derived(guide);

	/** The blocks that keep the lesson's language. The others are cards of the page, which mark the lesson's words in them. */
	const ONLY_LESSON_TEXT: readonly Block['type'][] = [
		'html',
		'note',
		'figure',
		'checklist',
		'simulation',
		'experiment'
	];

	/** The latest run of each command block, at the displayed time. */
	let runs = $derived(runsOf(step, session.facts.cluster.commands, since, session.notes.clicks));

	const shrinker = new Shrinker(() => session.notes);
	let actions = $derived(
		session.facts.present.cluster.commands.length + guide.faults.length + Object.keys(session.notes.answers).length
	);
	let actionsBefore = Infinity;
	$effect.pre(() => {
		if (actions > actionsBefore && announcer.isEnabled) untrack(() => canShrink && shrinker.noteAction());
		actionsBefore = actions;
	});

	/** Returns true if the message below the goals asks for the block to be run again. */
	function isAskedFor(block: Block): boolean {
		const { message } = guide;
		const action = message && 'action' in message ? message.action : undefined;
		const card = block.type === 'command' ? block.command : block.type === 'fault' ? block : undefined;
		return card !== undefined && action !== undefined && 'text' in action && action.text === card.text;
	}

	const faultLabel = (text: string): string => faultName(text, lessonNav.lesson!).replaceAll('`', '');
	const nameOf = (block: Block): string =>
		block.type === 'command'
			? block.command.text.replace(/\{\{.*/s, '…')
			: block.type === 'fault'
				? faultLabel(block.text)
				: '';

	function appear(element: HTMLElement): void {
		if (!announcer.isEnabled) return;
		showNew(element);
		announcer.react(element);
	}
</script>

{#snippet placedBlock(block: Block, i: number)}
	{const BlockView = $derived(componentOf(block))}
	{const id = $derived(`${step.id}/${i}`)}
	<!-- Render the wrapper even while its component is loading, so that the block isn't later announced as new. -->
	{#if open.includes(block)}
		<div
			class="block"
			lang={ONLY_LESSON_TEXT.includes(block.type) ? undefined : settings.language}
			data-block={id}
			data-ahead={i > guide.lastAction ? '' : undefined}
			data-next={i === guide.nextAction?.index ? nameOf(block) : undefined}
			{@attach appear}
			{@attach shrinker.watch}
		>
			{#if BlockView}<BlockView
					{session}
					{step}
					{block}
					{id}
					{since}
					{placedBlock}
					onopen={session.notes.shrunk[id] && !isAskedFor(block) ? () => (session.notes.shrunk[id] = false) : undefined}
					run={block === guide.askedFor && runs.get(i)?.code === 0 ? undefined : runs.get(i)}
				/>{/if}
		</div>
	{/if}
{/snippet}

{#each step.blocks as block, i (`${step.id}/${i}`)}
	<!-- Skip blocks that belong to a "Your turn" exercise, which renders them itself. -->
	{#if !block.turn}{@render placedBlock(block, i)}{/if}
{/each}
{#each guide.repairs as text (text)}
	<div class="block" lang={settings.language} data-next={faultLabel(text)} {@attach appear}>
		<FaultCommand {session} {text} done={undefined} />
	</div>
{/each}

<style>
	.block {
		--shrunk-height: 1.75rem;
	}

	.block:empty {
		display: none;
	}

	@media (max-width: 639.98px), (pointer: coarse) {
		.block {
			--shrunk-height: var(--hit);
		}
	}
</style>
