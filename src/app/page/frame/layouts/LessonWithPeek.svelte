<!-- @component The lesson on a phone, with a small preview of the terminal or the diagram below it when needed. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import Icon from '../../../ui/icons/Icon.svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import CatchUpBar from '../../../panes/terminal/CatchUpBar.svelte';
	import { SMALL_SCREEN } from '../../../panes/terminal/lazy.ts';
	import type { LayoutProps } from './layout-props.ts';
	import { watchQuestions, type QuestionFit } from './questions.ts';

	interface Props extends LayoutProps {
		lesson: Snippet;
		/** The fraction of the height that the preview takes. */
		share?: number;
		/** If set, a click on a machine calls this instead of opening the machine's menu. */
		onmachine?: ((machine: string) => void) | undefined;
	}

	let { session, lesson, views, share = 0.36, onmachine }: Props = $props();
	const app = useApp();
	const { settings, workspace, lessonNav } = app;
	let t = $derived(settings.t.diagram);
	let peek = $derived(session.phase === 'live' ? workspace.companion : undefined);
	const close = (): void => void (workspace.companion = undefined);

	let box = $state.raw<DOMRectReadOnly>();

	/** True while the terminal is shrunk to make space for a question. The next command restores its height. */
	let isShrunk = $state(false);
	$effect(() => {
		if (session.notes.typed || !peek) isShrunk = false;
	});

	/** The last command or fault in the current step, if any. */
	let lastAction = $derived.by(() => {
		const last = session.facts.timeline.moments.at(-1);
		return last?.kind === 'step' ? undefined : last;
	});
	/** The sequence number of the last command or fault whose result the learner has finished looking at. */
	let seenSeq: number | undefined;
	const wentOn = (): void => void (seenSeq = lastAction?.seq);

	/** The last line of the command's output, shown while the diagram replaces the terminal. */
	let lastLine = $derived.by(() => {
		const command = lastAction?.kind === 'command' && session.facts.cluster.commands.at(-1);
		const { terminals } = session;
		if (!command || command.machine !== terminals.shown) return '';
		return terminals.lineOf(command.machine) ? terminals.screens.text(command.machine).split('\n').at(-2) : '…';
	});

	function makeRoom(question: QuestionFit): void {
		if (lastAction && lastAction.seq !== seenSeq) return;
		// Don't shrink the preview while a command is typed or running, because the learner wants to watch it.
		if (!peek || session.notes.typed || [...lessonNav.guide.runs.values()].some(({ code }) => code === undefined))
			return;
		if (peek === 'diagram' ? question.isWhole() : question.fits()) return;
		if (peek === 'terminal' && !isShrunk) isShrunk = true;
		else close();
	}

	function answered(): void {
		if (workspace.step()?.show.includes('diagram')) workspace.companion ??= 'diagram';
	}
</script>

<div class="both" style:--share="{share * 100}%" bind:contentRect={box}>
	<div class="text" use:watchQuestions={{ wentOn, makeRoom, answered }}>{@render lesson()}</div>
	{#if session.preview && !session.stopped}
		<CatchUpBar {session} />
	{:else if peek === 'terminal'}
		{@const small = SMALL_SCREEN.current}
		<div class="terminal" class:low={isShrunk}>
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
				<views.Explanation {session} hasTime={false}>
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
