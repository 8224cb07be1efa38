<!--
	@component A "Your turn" exercise, which asks the learner to write a command or an edit themselves. Revealing the
	answer doesn't count as a hint.
-->
<script lang="ts">
	import { shortPath } from '../../../../core/lesson/files/file-names.ts';
	import { isTurnTaken } from '../../../../core/lesson/turn/turn.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import { speech } from '../../../ui/dom/speech.svelte.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import type { BlockProps } from '../blocks.ts';
	import { watchChange } from '../blocks/watch-change.svelte.ts';
	import DoneLine from '../done/DoneLine.svelte';
	import Prose from '../Prose.svelte';
	import { textContentOf } from '../announcer.svelte.ts';
	import { TURN_TEXTS } from './texts.ts';

	let { session, step, block, id, placedBlock, onopen }: BlockProps<'turn'> = $props();
	const app = useApp();
	const { settings, lessonNav } = app;
	const { guide } = lessonNav;
	let t = $derived(TURN_TEXTS[settings.language]);
	let isRevealed = $derived(session.notes.revealed[id] === true);
	let first = $derived(step.blocks.indexOf(block) + 1);
	let cards = $derived(step.blocks.slice(first, first + block.cards));
	let commands = $derived(cards.filter((card) => card.type === 'command'));
	let change = $derived(cards.find((card) => card.type === 'change'));
	let kind = $derived<keyof typeof t.show>(change ? 'change' : commands.length > 1 ? 'commands' : 'command');
	const file = watchChange(
		() => session,
		() => change?.change
	);

	/** The step's state at the displayed time. */
	let stepState = $derived(session.facts.lessonState?.steps[lessonNav.step]);
	let doneCommands = $derived(
		commands.filter(
			(card) =>
				card !== guide.askedFor &&
				(isTurnTaken(card, stepState) ||
					(!session.time.isInPast && guide.runs.get(step.blocks.indexOf(card))?.code === 0))
		).length
	);
	let isDone = $derived(change ? file.isThere || isTurnTaken(change, stepState) : doneCommands === commands.length);
	let isNext = $derived(
		change ? !isDone && first > guide.lastAction : cards.some((card) => card === guide.nextAction?.block)
	);

	let isShrunk = $derived(onopen !== undefined && (isDone || session.phase !== 'live'));

	let wasOpen = false;
	$effect(() => {
		if (isDone && wasOpen) speech.react(t.finished(textContentOf(block.html)));
		wasOpen = !isDone && session.phase === 'live' && !session.time.isInPast;
	});
</script>

{#if isShrunk}<DoneLine icon="check" html={block.html} onopen={onopen!} />{/if}
<div
	class={['block turn', { done: isDone }]}
	hidden={isShrunk}
	data-done={isDone ? '' : undefined}
	role="group"
	aria-label={t.title}
	data-next={isNext && !isRevealed ? t.title : undefined}
>
	<div class="top">
		<strong>{t.title}</strong>
		{#if change}
			{const { machine, path } = $derived(change.change)}
			<button
				class="place"
				aria-label={t.file(shortPath(path), machine)}
				onclick={() => session.files.open(machine, path)}
			>
				{shortPath(path)}
			</button>
		{/if}
		{#each new Set(commands.map(({ command }) => command.node)) as machine (machine)}
			<button class="place" aria-label={t.terminal(machine)} onclick={() => app.openTerminal(machine)}>
				{machine}
			</button>
		{/each}
		<span class="state">
			{#if isDone}
				<Icon name="check" size={13} /><span aria-hidden="true">{t.done}</span>
				<span class="visually-hidden">{t.finished(textContentOf(block.html))}</span>
			{:else if doneCommands > 0}{t.progress(doneCommands, commands.length)}{/if}
		</span>
	</div>
	<Prose html={block.html} />
	<button class="reveal" aria-expanded={isRevealed} onclick={() => (session.notes.revealed[id] = !isRevealed)}>
		{(isRevealed ? t.hide : t.show)[kind]}
	</button>
</div>
{#if isRevealed}
	<div class="cards" hidden={isShrunk}>
		{#each cards as card, i (i)}{@render placedBlock?.(card, first + i)}{/each}
	</div>
{/if}

<style>
	.turn {
		position: relative;
		padding: 0.5rem 0.875rem 0.25rem;
		border: 1px solid var(--honey);
		border-radius: 6px;
	}

	.done {
		border-color: var(--line);
	}

	.top {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.25rem 0.5rem;
		margin-bottom: 0.25rem;
		font-size: 0.8125rem;
	}

	.place {
		min-height: 1.5rem;
		padding: 0 0.5rem;
		border: 1px solid var(--line);
		border-radius: 6px;
		background: var(--sunk);
		color: var(--ink-2);
		font: 400 0.75rem/1.2 var(--mono);
		overflow-wrap: anywhere;
	}

	.state {
		display: flex;
		align-items: center;
		gap: 0.3125rem;
		margin-left: auto;
		color: var(--ink-2);
		font-size: 0.75rem;
	}

	.done .state {
		color: var(--ok-ink);
	}

	.reveal {
		min-height: var(--hit);
		color: var(--ink-2);
		font-size: 0.8125rem;
		text-decoration: underline;
		text-underline-offset: 3px;
	}

	button:hover {
		color: var(--ink);
	}

	.cards:not([hidden]) {
		display: grid;
		grid-template-columns: minmax(0, 1fr);
		gap: 0.5rem;
		margin-top: 0.5rem;
	}

	@media (max-width: 639.98px), (pointer: coarse) {
		.place {
			min-height: var(--hit);
		}
	}
</style>
