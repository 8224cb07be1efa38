<!-- @component The Undo, Redo and Branches buttons. Redo and Branches only appear when they can be used. -->
<script lang="ts">
	import Icon from '../../ui/icons/Icon.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { BRANCHES } from './lazy.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { keepTypingFocus } from './keep-typing-focus.ts';

	interface Props {
		session: Session;
		idle: boolean;
		/**
		 * True if the buttons are inside the explanation line. Undo then has a text label, and is hidden until
		 * something has been run.
		 */
		isInLine?: boolean;
	}

	let { session, idle, isInLine = false }: Props = $props();
	const settings = useSettings();
	let texts = $derived(settings.t.timeMachine);
	let canUndo = $derived(session.time.canUndo);
	/** True if the cluster has a past that Undo stops at. The disabled button then shows that it does. */
	let hasSetUp = $derived(session.arrival === 0 && session.facts.present.timeline.commands > 0);
	let others = $derived(session.time.branches.others.length);
	let isOpen = $state(false);
</script>

{#snippet redo()}
	{#if session.time.canRedo}
		<button
			class="icon-button redo"
			{@attach keepTypingFocus(session, settings)}
			disabled={idle}
			aria-label={texts.redo}
			title={`${texts.redo} (Ctrl+Shift+Z)`}
			onclick={() => void session.time.redo()}
		>
			<Icon name="redo" />
		</button>
	{/if}
{/snippet}

{#snippet branches()}
	{#if others > 0}
		<button
			class="icon-button branches"
			disabled={idle}
			aria-label={texts.open(others + 1)}
			title={texts.open(others + 1)}
			onclick={() => (isOpen = true)}
		>
			<Icon name="branch" />
		</button>
	{/if}
{/snippet}

{#if isInLine}
	<!--
		The buttons are right-aligned, so Undo comes last. That way, it doesn't move away from the pointer when Redo
		appears.
	-->
	{@render branches()}
	{@render redo()}
	{#if canUndo || hasSetUp || others > 0}
		<button
			class="button ghost small undo"
			{@attach keepTypingFocus(session, settings)}
			disabled={idle || !canUndo}
			aria-label={texts.undo}
			title={`${texts.undo} (Ctrl+Z)`}
			onclick={() => void session.time.undo()}
		>
			<Icon name="undo" size={14} /><span>{texts.undoShort}</span>
		</button>
	{/if}
{:else}
	<button
		class="icon-button"
		{@attach keepTypingFocus(session, settings)}
		disabled={idle || !canUndo}
		aria-label={texts.undo}
		title={`${texts.undo} (Ctrl+Z)`}
		onclick={() => void session.time.undo()}
	>
		<Icon name="undo" />
	</button>
	{@render redo()}
	{@render branches()}
{/if}
{#if isOpen}
	{const part = $derived(BRANCHES.current)}
	{#if part}<part.default {session} onclose={() => (isOpen = false)} />{/if}
{/if}

<style>
	button {
		flex: none;
	}

	.undo {
		gap: 0.3125rem;
		min-width: var(--hit);
	}

	.button.undo:disabled {
		border-color: transparent;
	}
</style>
