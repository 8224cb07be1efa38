<!-- @component A few lines of a command's output, shown below its card while the terminal is behind the lesson. -->
<script lang="ts">
	import type { CommandView } from '../../../../core/view/cluster.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import Hanging from '../../../panes/terminal/notes/Hanging.svelte';
	import { quotesOf } from '../../../xterm/scrolling/quoted-output.ts';
	import { resultOf } from '../../../simulation/session/command-result.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { stopCommand } from '../../../simulation/session/stop-command.ts';
	import { useNarrow } from '../narrow.ts';
	import { bringIntoView } from '../scrolling.ts';
	import { excerptOf } from './excerpt.ts';
	import ResultTable from './ResultTable.svelte';

	interface Props {
		session: Session;
		run: CommandView;
		/** True if the text should scroll as far as needed to keep the result in view. */
		isFollowed: boolean;
	}

	let { session, run, isFollowed }: Props = $props();
	const { settings, workspace, lessonNav } = useApp();
	const narrow = useNarrow()!;
	let t = $derived(settings.t.command);
	// `run` is a new object after every event, so the output is only rendered again if one of these has changed.
	let { machine, id, code } = $derived(run);
	let quotes = $derived.by(() => {
		const step = session === lessonNav.session && lessonNav.lesson?.steps[lessonNav.step];
		return step ? quotesOf(step) : [];
	});
	let isRunning = $derived(code === undefined && !session.facts.pastView);
	let reader = $derived(isRunning ? session.terminals.reader(machine) : undefined);
	let excerpt = $derived.by(() => {
		// In the past, the stored output of a running command is ahead of the displayed time.
		if (code === undefined && !isRunning) return undefined;
		const result = resultOf(session.terminals.outputs, { machine, id, code }, settings.language);
		return result && excerptOf(result, quotes);
	});

	function showTerminal(): void {
		session.terminals.show(machine);
		workspace.showTerminal();
	}

	function stop(event: MouseEvent): void {
		(event.currentTarget as Element).closest('.command')?.querySelector('button')?.focus({ preventScroll: true });
		stopCommand(session, machine);
	}

	function follow(box: HTMLElement): () => void {
		const observer = new ResizeObserver(() => {
			if (isFollowed) bringIntoView(box);
		});
		observer.observe(box);
		return () => observer.disconnect();
	}
</script>

{#if isRunning || excerpt?.parts.length !== 0}
	<div class="result" {@attach follow}>
		{#if excerpt}
			<div class="output">
				{#if excerpt.hasEarlier}<p class="cut">⋯</p>{/if}
				{#each excerpt.parts as part, i (i)}
					{#if typeof part === 'string'}<p>{part}</p>{:else}<ResultTable {...part} {quotes} />{/if}
				{/each}
				{#if excerpt.hasLater}<p class="cut">⋯</p>{/if}
			</div>
		{/if}
		{#if isRunning && narrow.front === 'lesson'}<Hanging {session} {machine} />{/if}
		<div class="actions">
			{#if narrow.hasTerminal}
				<button class="all-output" onclick={showTerminal}>{reader ? t.answer : t.allOutput}</button>
			{/if}
			{#if isRunning}<button class="stop" onclick={stop}>{reader ? t.quit(reader) : t.stop}</button>{/if}
		</div>
	</div>
{/if}

<style>
	.result {
		margin-top: 0.25rem;
		padding: 0.5rem 0.75rem;
		border: 1px solid var(--line);
		border-radius: 6px;
		background: var(--term-bg);
	}

	.output {
		color: var(--term-fg);
		font: 400 0.75rem/1.45 var(--mono);
	}

	p {
		overflow-wrap: anywhere;
		white-space: pre-wrap;
	}

	.cut {
		line-height: 1;
	}

	.result :global(.note) {
		margin-block: 0.375rem;
	}

	.actions {
		display: flex;
		justify-content: space-between;
		gap: 0.75rem;
		margin-block: calc((1.75rem - var(--hit)) / 2) calc((1.25rem - var(--hit)) / 2);
	}

	button {
		min-width: var(--hit);
		min-height: var(--hit);
		color: var(--ink-2);
		font-size: 0.8125rem;
		text-decoration: underline;
		text-underline-offset: 3px;
	}

	/* A note has its own button. */
	.result:has(:global(.note .button)) .stop {
		display: none;
	}
</style>
