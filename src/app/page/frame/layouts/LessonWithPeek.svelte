<!-- @component On a phone, the lesson, and below it the terminal or the diagram while there's something to see in it. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import Icon from '../../../ui/icons/Icon.svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import CatchUpBar from '../../../panes/terminal/CatchUpBar.svelte';
	import { SMALL_SCREEN } from '../../../panes/terminal/parts.ts';
	import { beginsWithDiagram } from './follow-learner.svelte.ts';
	import type { Panes } from './panes.ts';
	import { watchQuestions, type QuestionRoom } from './questions.ts';

	interface Props extends Panes {
		lesson: Snippet;
		/** The peek's share of the height. */
		share?: number;
		/** Takes the place of the machines' menus. */
		onmachine?: ((machine: string) => void) | undefined;
	}

	let { session, lesson, views, share = 0.36, onmachine }: Props = $props();
	const app = useApp();
	const { settings, workspace, walk } = app;
	let t = $derived(settings.t.diagram);
	let peek = $derived(session.phase === 'live' ? workspace.companion : undefined);
	const close = (): void => void (workspace.companion = undefined);

	let box = $state.raw<DOMRectReadOnly>();

	/** The terminal only shows its last lines, to leave room for a question. The next command brings it back. */
	let isLow = $state(false);
	$effect(() => {
		if (session.notes.typed || !peek) isLow = false;
	});

	/** The last command or fault, if it was in this step. */
	let act = $derived.by(() => {
		void session.facts.version;
		const last = session.facts.timeline.moments.at(-1);
		return last?.kind === 'step' ? undefined : last;
	});
	/** The one whose result the learner is finished with. */
	let seen: number | undefined;
	const wentOn = (): void => void (seen = act?.seq);

	/** The end of what the command has printed, while the diagram is in its terminal's place. */
	let lastLine = $derived.by(() => {
		const command = act?.kind === 'command' && session.facts.cluster.commands.at(-1);
		const { terminals } = session;
		if (!command || command.machine !== terminals.shown) return '';
		return terminals.lineOf(command.machine) ? terminals.screens.text(command.machine).split('\n').at(-2) : '…';
	});

	function makeRoom(question: QuestionRoom): void {
		if (act && act.seq !== seen) return;
		// Whoever has just asked for a command wants to see it run.
		if (!peek || session.notes.typed || [...walk.guide.runs.values()].some(({ code }) => code === undefined)) return;
		if (peek === 'diagram' ? question.isWhole() : question.fits()) return;
		if (peek === 'terminal' && !isLow) isLow = true;
		else close();
	}

	function answered(): void {
		if (beginsWithDiagram(app)) workspace.companion ??= 'diagram';
	}
</script>

<div class="both" style:--share="{share * 100}%" bind:contentRect={box}>
	<div class="text" use:watchQuestions={{ wentOn, makeRoom, answered }}>{@render lesson()}</div>
	{#if session.preview && !session.stopped}
		<CatchUpBar {session} />
	{:else if peek === 'terminal'}
		{@const small = SMALL_SCREEN.now}
		<div class="terminal" class:low={isLow}>
			{#if small}<small.TerminalPeek
					{session}
					onclose={close}
					hasDiagram={views !== undefined && workspace.step()?.show.includes('diagram') === true}
				/>{/if}
		</div>
	{:else if peek === 'diagram' && views}
		<div class="diagram-peek">
			{#if lastLine}<samp>{lastLine}</samp>{/if}
			<div class="head">
				<views.Explanation {session} hasTime={false} hasChain={false}>
					<button class="icon-button" aria-label={t.open} title={t.open} onclick={() => (workspace.area = 'diagram')}
						><Icon name="expand" /></button
					>
					<button class="icon-button" aria-label={t.close} title={t.close} onclick={close}
						><Icon name="cross" size={14} /></button
					>
				</views.Explanation>
			</div>
			<views.Diagrams {session} room={Math.round((box?.height ?? 700) * share)} hasBar={false} {onmachine} />
		</div>
	{/if}
</div>

<style>
	.both {
		display: flex;
		flex: 1;
		flex-direction: column;
		min-height: 0;
	}

	.text {
		display: grid;
		flex: 1;
		grid-template: 100% / 100%;
		min-height: 0;
	}

	.terminal {
		display: grid;
		flex: none;
		grid-template: 100% / 100%;
		height: var(--share);
	}

	.low {
		height: min(var(--share), 9.5rem);
	}

	.diagram-peek {
		flex: none;
		border-top: 1px solid var(--line-2);
	}

	samp {
		display: block;
		overflow: hidden;
		padding: 0.125rem 0.75rem;
		background: var(--term-bg);
		font-size: 0.75rem;
		text-overflow: ellipsis;
		white-space: nowrap;
	}

	.head {
		border-bottom: 1px solid var(--line);
	}

	.head :global(.explanation) {
		gap: 0;
		background: var(--sunk);
	}
</style>
