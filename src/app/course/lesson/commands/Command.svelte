<!--
	@component A command in a lesson. A tap or Enter runs it. With a mouse, the first click types it into its machine's
	terminal and the second runs it, unless the terminal is behind the lesson.
-->
<script lang="ts">
	import { untrack } from 'svelte';
	import {
		firstUnfilledPlaceholder,
		fillCommand,
		showCommand,
		showRun
	} from '../../../../core/lesson/script/placeholders.ts';
	import { keysOf } from '../../../../core/shell/terminal/keys.ts';
	import type { CommandView } from '../../../../core/view/cluster.ts';
	import { markOfMachine } from '../../../../core/view/machine-mark.ts';
	import { firstClick } from '../../../ui/dom/first-click.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import MachineGlyph from '../../../ui/icons/MachineGlyph.svelte';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import { LESSON_EXTRAS, RESULT } from '../lazy.ts';
	import { useNarrow } from '../narrow.ts';
	import { clickKey } from '../../../catalog/step-run.ts';
	import CodeLines from '../../../ui/widgets/CodeLines.svelte';
	import OptionalTag from './OptionalTag.svelte';

	interface Props {
		session: Session;
		/** Uniquely identifies this command within the lesson. */
		id: string;
		node: string;
		text: string;
		/** Input lines for the interactive program that the command starts. */
		typedLines?: readonly string[] | undefined;
		run: CommandView | undefined;
		isMeantToFail?: boolean | undefined;
		isOptional?: boolean | undefined;
		/** The reason why this card must not type its command, if any. */
		refusal?: string | undefined;
		/** Given while the card is shrunk to one line. */
		onopen?: (() => void) | undefined;
	}

	let { session, id, node, text, typedLines = [], run, isMeantToFail, isOptional, refusal, onopen }: Props = $props();
	const app = useApp();
	const { settings } = app;
	const narrow = useNarrow();
	let t = $derived(settings.t.command);
	let isOneTap = $derived(settings.hasTouch || narrow !== undefined);
	let canEdit = $derived(isOneTap && !refusal && narrow?.hasTerminal !== false);
	let Result = $derived(narrow && RESULT.current?.default);
	let typed = $derived(session.notes.typed?.key === id && !session.notes.typed.isSent);
	let mark = $derived(markOfMachine(session.facts.cluster, node, session.shapeOf(node)));
	/**
	 * The command text to display. Placeholders such as join tokens are filled in, abbreviated, once their values are
	 * known. After a run, the text keeps that run's values.
	 */
	let shown = $derived.by(() => {
		const hasRun = run && !typed && (!run.code || isMeantToFail);
		return showCommand(hasRun ? showRun(text, run.line) : text, node, session.facts.cluster, t.blank);
	});
	/** A placeholder in the command that has no value yet, or undefined if the command is complete. */
	let blank = $derived(firstUnfilledPlaceholder(text, node, session.facts.cluster));
	/** True if the machine is powered off. A stopped Docker daemon doesn't count, because shell commands still work. */
	let down = $derived(mark.condition === 'off');
	/** The interactive program that is reading the terminal's input, if any. It prevents this command from running. */
	let reader = $derived(session.terminals.reader(node));
	/** The command line currently running in the machine's terminal, if any. */
	let running = $derived(session.terminals.running(node)?.line);
	let isOwnRun = $derived(run !== undefined && run.code === undefined);
	let isQueued = $derived(session.notes.queued[node] === id);
	/** True if the command was clicked while the terminal was busy. */
	let wasClickedWhileBusy = $state(false);
	/** True if the terminal can accept a command. This is briefly false after a restart or an undo. */
	let isFree = $derived(running === undefined && session.phase === 'live' && !session.time.isChanging);
	/** True while the card has the keyboard's focus, so that Enter would run it. */
	let hasKeyboard = $state(false);
	let ready = $derived(settings.hasTouch ? t.tap : isOneTap || hasKeyboard ? t.act : t.click);
	/** True if the last press asked to run the command, and not only to type it. */
	let willRun = $state(false);
	/** True from a press until the learner turns to something else. */
	let isFollowed = $state(false);
	let phase = $derived.by(() => {
		if (refusal) return 'held';
		if (reader !== undefined) return run && run.code === undefined ? 'running' : 'held';
		if (typed) return isOneTap ? 'ready' : 'typed';
		if (run) return run.code === undefined ? 'running' : 'ran';
		return down ? 'down' : blank ? 'blank' : 'ready';
	});
	let isDone = $derived(!typed && !isQueued && run?.code !== undefined && (run.code === 0 || isMeantToFail === true));
	/** After a reload, the run is only known once the replay has finished. */
	let isShrunk = $derived(onopen !== undefined && (isDone || session.phase !== 'live'));
	/** The card's size, reported by a ResizeObserver to avoid forcing a layout. */
	let bounds = $state.raw<DOMRectReadOnly | undefined>();
	/**
	 * True if the machine name, command and hint don't fit in one row. The estimate assumes 7.8 px per character of the
	 * command.
	 */
	let tall = $derived.by(() => {
		if (shown.length > 30 || shown.includes('\n') || phase === 'held' || isOptional) return true;
		const needed = 46 + node.length * 7.2 + 24 + shown.length * 7.8 + settings.t.command.hintWidth;
		return bounds !== undefined && needed * settings.scale > bounds.width;
	});
	/** The hint as plain text. The button's accessible name must include all its visible text. */
	let hintText = $derived(
		phase === 'typed'
			? t.again.replace('↵', 'Enter')
			: phase === 'running'
				? t.running
				: phase === 'held'
					? (refusal ?? t.held(reader ?? ''))
					: phase === 'down'
						? t.down(node)
						: phase === 'blank' && blank
							? t.blankNeeds(blank.name, blank.argument, node)
							: phase === 'ready'
								? ready
								: run?.code
									? isMeantToFail
										? t.failedAsPlanned
										: t.exit(run.code)
									: t.done
	);

	/** True while the program started by this command is running and can receive `typedLines`. */
	let reading = $derived.by(() => {
		// Check which program is running, so that the lines aren't sent to another program that the learner started.
		const program = text.split(' ').slice(0, 2).join(' ');
		return session.terminals.running(node)?.line.includes(program) === true;
	});

	/** Maps the index of each clicked input line to the ID of the run that received it. */
	let sentTo = $state<Record<number, number | undefined>>({});

	function answer(index: number, event: MouseEvent): void {
		sentTo[index] = run?.id;
		isFollowed = true;
		session.terminals.show(node);
		session.input(node, keysOf(typedLines[index]!));
		// Move focus to the terminal, because this button is disabled when the program ends and later keystrokes would be
		// lost.
		if (isByMouse(event) && !isOneTap) session.terminals.screens.focus(node);
	}

	function send(): void {
		// If the terminal is out of sight, its line may no longer be what the card says.
		if (typed && !narrow) {
			if (!willRun) return;
			session.notes.typed = undefined;
			session.input(node, '\r');
			return;
		}
		// Clear the input line first. At a continuation prompt, such as after an unclosed quote, cancel with Ctrl-C
		// instead.
		session.input(node, session.terminals.screens.line(node).startsWith('>') ? '\x03' : '\x05\x15');
		session.terminals.screens.type(node, fillCommand(text, node, session.facts.cluster));
		// Send Enter separately, because grading treats a line that's replaced and submitted in one input as autoplay.
		if (willRun) session.terminals.screens.type(node, '\r');
		const after = session.facts.cluster.commands.length;
		session.notes.typed = { key: id, machine: node, after, isSent: willRun };
		session.notes.clicks[clickKey(node, after)] = id;
	}

	// Type a queued command as soon as the terminal is free.
	$effect(() => {
		if (!isFree) return;
		wasClickedWhileBusy = false;
		if (!isQueued) return;
		delete session.notes.queued[node];
		if (!untrack(() => session.facts.pastView)) untrack(send);
	});

	// Reset the "typed" state once any command runs on the machine, because the input line has been consumed.
	$effect(() => {
		if (session.notes.typed?.key !== id) return;
		const later = session.facts.cluster.commands.slice(session.notes.typed.after);
		if (later.some(({ machine }) => machine === node)) session.notes.typed = undefined;
	});

	/** Returns false for a finger, a key or a screen reader. Some screen readers fake a click, but don't move the pointer. */
	function isByMouse(event: MouseEvent & { pointerType?: string }): boolean {
		return event.detail > 0 && event.pointerType !== 'touch' && (event.currentTarget as Element).matches(':hover');
	}

	function request(shouldRun: boolean): void {
		session.terminals.show(node);
		if (blank && !typed) return;
		willRun = shouldRun;
		wasClickedWhileBusy = !isFree && !(narrow && isOwnRun);
		if (isFree) send();
		else if (!isOwnRun) session.notes.queued[node] ??= id;
	}

	/** A second tap within this many ms is part of a double tap, and doesn't run the command again. */
	const DOUBLE_TAP_MS = 400;
	let tappedAt = -Infinity;

	function press(event: MouseEvent): void {
		if (isShrunk) {
			onopen!();
			// A click only types the command, so it may do both. A tap or Enter would run it again.
			if (!isByMouse(event) || isOneTap) return;
		}
		if (refusal) return;
		if (isByMouse(event) && !isOneTap) {
			request(typed);
			if (!blank) session.terminals.screens.focus(node);
			return;
		}
		isFollowed = true;
		if (event.timeStamp - tappedAt < DOUBLE_TAP_MS) return;
		tappedAt = event.timeStamp;
		request(true);
	}

	function edit(): void {
		request(false);
		app.openTerminal(node);
	}
</script>

<svelte:document onpointerdown={() => (isFollowed = false)} onwheel={() => (isFollowed = false)} />

<div
	class={['command', phase, { tall: tall && !isShrunk, editable: canEdit && !isShrunk, shrunk: isShrunk }]}
	data-done={isDone ? '' : undefined}
>
	<div bind:contentRect={bounds}></div>
	<button
		class="body"
		aria-label={`${t.label(node, shown)}. ${isOptional ? `${t.optional}. ` : ''}${hintText}`}
		aria-disabled={!isShrunk && (down || !!refusal || blank !== undefined)}
		aria-expanded={isShrunk ? false : undefined}
		onclick={press}
		onfocus={({ currentTarget }) => (hasKeyboard = currentTarget.matches(':focus-visible'))}
		onblur={() => queueMicrotask(() => (hasKeyboard = false))}
	>
		<span class="node"><MachineGlyph {mark} size={15} />{node}</span>
		<code>
			{#if isShrunk}{shown}{:else}<CodeLines text={shown} />{/if}
		</code>
		<span class="hint">
			{#if isOptional && !isShrunk}<OptionalTag />{/if}
			{#if isShrunk}
				{#if run?.code}{t.exit(run.code)}{:else}<span class="check"><Icon name="check" size={13} /></span>{/if}
				<Icon name="chevron-down" size={14} />
			{:else if phase === 'typed'}
				<span class="again">
					{#each t.again.split(/(↵)/) as part, i (i)}{#if part === '↵'}<span class="key">
								↵
							</span>{:else}{part}{/if}{/each}
				</span>
			{:else if phase === 'ran' && run}
				{#if run.code}<span class={{ exit: !isMeantToFail }}>{hintText}</span>{:else}<span class="check">
						<Icon name="check" size={13} />
					</span>{/if}
			{:else}
				<span class="words">{hintText}</span>
				{#if phase === 'ready'}<span class="key enter">↵</span>{/if}
			{/if}
		</span>
	</button>
	{#if canEdit && !isShrunk}
		<button class="edit" aria-label={t.edit} title={t.edit} onclick={edit}><Icon name="edit" /></button>
	{/if}
	<div role="status">
		{#if wasClickedWhileBusy && running !== undefined}
			{const extras = $derived(LESSON_EXTRAS.current)}
			{#if extras}<extras.Busy {session} machine={node} line={running} isSame={isOwnRun} {isQueued} {willRun} />{/if}
		{/if}
	</div>
	{#if typedLines.length > 0 && !isShrunk}
		<ol class="lines" aria-label={t.inside}>
			{#each typedLines as line, i (i)}
				<li>
					<button
						class="line"
						disabled={!reading || !!refusal}
						aria-label={`${node}: ${line}. ${t.typeInside}`}
						onclick={firstClick((event) => answer(i, event))}
					>
						<code><CodeLines text={line} /></code>{#if run && sentTo[i] === run.id}<Icon
								name="check"
								size={13}
							/>{:else if reading || !run}<span class="words">{reading ? t.typeInside : t.afterCommand}</span>{/if}
					</button>
				</li>
			{/each}
		</ol>
	{/if}
	{#if Result && run && !isShrunk}<Result {session} {run} {isFollowed} />{/if}
</div>

<style>
	.body {
		display: grid;
		grid-template-columns: auto 1fr auto;
		align-items: stretch;
		width: 100%;
		min-height: 2.375rem;
		border: 1px solid var(--line);
		border-radius: 6px;
		background: color-mix(in srgb, var(--sunk) 60%, var(--panel));
		overflow: hidden;
		transition:
			border-color var(--t-hover),
			background-color var(--t-hover);
	}

	.body:hover {
		border-color: var(--outline);
	}

	.node {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		padding: 0 0.75rem 0 0.625rem;
		border-right: 1px solid var(--line);
		background: var(--sunk);
		color: var(--ink-2);
		font: 400 0.75rem/1 var(--mono);
	}

	code {
		align-self: center;
		padding: 0.4375rem 0.75rem;
		font: 600 0.8125rem/1.5 var(--mono);
		font-weight: 500;
		overflow-wrap: anywhere;
		white-space: pre-wrap;
		user-select: text;
	}

	.hint {
		display: flex;
		align-items: center;
		gap: 0.375rem;
		padding: 0 0.75rem 0 0.25rem;
		color: var(--ink-2);
		font-size: 0.75rem;
		white-space: nowrap;
	}

	/* Wrap the hint onto two lines, so that it doesn't displace the command next to it. */
	.again {
		width: 5.75rem;
		font-size: 0.71875rem;
		line-height: 1rem;
		white-space: normal;
		text-align: right;
		text-wrap: balance;
	}

	.again .key {
		min-width: 1.125rem;
		height: 0.9375rem;
	}

	.again:lang(zh) {
		width: 4.5rem;
		word-break: keep-all;
	}

	.tall .again {
		width: auto;
		white-space: nowrap;
	}

	.enter {
		display: none;
	}

	.ready .body:focus-visible .words {
		display: none;
	}

	.body:focus-visible .enter {
		display: inline-grid;
	}

	.tall .body {
		grid-template-columns: 1fr auto;
	}

	.tall .node {
		grid-row: 1;
		min-height: 1.8125rem;
		border-right: 0;
		border-bottom: 1px solid var(--line);
	}

	.tall .hint {
		grid-row: 1;
		grid-column: 2;
		border-bottom: 1px solid var(--line);
		background: var(--sunk);
	}

	.held .hint {
		white-space: normal;
	}

	.tall code {
		grid-column: 1 / -1;
	}

	.lines {
		display: grid;
		gap: 0.25rem;
		margin: 0.25rem 0 0 1.5rem;
		padding: 0;
		list-style: none;
	}

	.line {
		display: flex;
		align-items: center;
		justify-content: space-between;
		width: 100%;
		border: 1px solid var(--line);
		border-radius: 6px;
		background: color-mix(in srgb, var(--sunk) 60%, var(--panel));
		color: var(--ink-2);
	}

	.line code {
		color: var(--ink);
	}

	.line:disabled code {
		color: var(--ink-2);
	}

	.line .words {
		padding-right: 0.75rem;
		font-size: 0.75rem;
		white-space: nowrap;
	}

	.typed .body,
	.running .body {
		border-color: var(--outline);
		box-shadow: inset 4px 0 0 var(--honey);
		padding-left: 4px;
	}

	.typed .hint,
	.running .hint {
		color: var(--ink);
	}

	.check {
		display: flex;
		align-items: center;
		gap: 0.3125rem;
		color: var(--ok-ink);
	}

	.exit {
		color: var(--bad-ink);
	}

	.down .body,
	.held .body,
	.blank .body {
		border-style: dashed;
		background: none;
	}

	.down code,
	.held code,
	.down .hint {
		color: var(--ink-3);
	}

	.shrunk .body {
		grid-template-columns: auto minmax(0, 1fr) auto;
		min-height: var(--shrunk-height);
		background: none;
	}

	.shrunk code {
		overflow: hidden;
		padding-block: 0;
		padding-right: 0;
		color: var(--ink-2);
		font-size: 0.75rem;
		text-overflow: ellipsis;
		white-space: nowrap;
	}

	.editable {
		position: relative;
	}

	.editable .hint {
		padding-right: 2.75rem;
		white-space: normal;
	}

	.edit {
		position: absolute;
		top: 0;
		right: 0;
		display: grid;
		place-items: center;
		width: 2.75rem;
		height: 3rem;
		color: var(--ink-2);
	}

	.tall .edit {
		top: -0.5625rem;
	}

	.editable .body {
		min-height: 3rem;
	}
</style>
