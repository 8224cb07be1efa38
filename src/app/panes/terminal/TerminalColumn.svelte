<!-- @component One machine's terminal. In a split view, it has a header with the machine's name. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import Icon from '../../ui/icons/Icon.svelte';
	import MachineGlyph from '../../ui/icons/MachineGlyph.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { markOf } from './marks.ts';
	import Terminal from './Terminal.svelte';
	import TerminalNotes from './notes/TerminalNotes.svelte';

	interface Props {
		session: Session;
		machine: string;
		hasHead: boolean;
		/** Additional notes to show over the terminal. */
		children: Snippet;
	}

	let { session, machine, hasHead, children }: Props = $props();
	const settings = useSettings();
	let t = $derived(settings.t);
</script>

<div
	class={['column', { active: machine === session.terminals.shown }]}
	role="group"
	aria-label={t.terminal.label(machine)}
	data-terminal={machine}
	onfocusin={() => session.terminals.show(machine)}
>
	{#if hasHead}
		<p class="head">
			<MachineGlyph mark={markOf(session, machine)} size={14} /><span>{machine}</span>
			<button
				class="icon-button"
				aria-label={t.pane.closeColumn(machine)}
				title={t.pane.closeColumn(machine)}
				onclick={() => session.terminals.closeColumn(machine)}
			>
				<Icon name="cross" size={13} />
			</button>
		</p>
	{/if}
	<Terminal {session} {machine}><TerminalNotes {session} {machine} />{@render children()}</Terminal>
</div>

<style>
	.column {
		display: flex;
		flex: 1;
		flex-direction: column;
		min-width: 0;
	}

	:global(.column) + .column {
		border-left: 1px solid var(--line);
	}

	.head {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		height: 1.75rem;
		padding: 0 0.25rem 0 0.75rem;
		border-bottom: 1px solid var(--line);
		color: var(--ink-2);
		font: 400 0.78125rem/1 var(--mono);
	}

	.head span {
		flex: 1;
	}

	.head .icon-button {
		width: 1.5rem;
		height: 1.5rem;
	}

	.active > .head {
		background: var(--honey-soft);
		color: var(--ink);
		font-weight: 600;
	}
</style>
