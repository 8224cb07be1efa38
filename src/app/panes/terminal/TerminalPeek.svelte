<!-- @component A small terminal below the lesson text on phones, which shows the running command. -->
<script lang="ts">
	import Icon from '../../ui/icons/Icon.svelte';
	import MachineGlyph from '../../ui/icons/MachineGlyph.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../page/state/app-state.svelte.ts';
	import { markOf } from './marks.ts';
	import Terminal from './Terminal.svelte';
	import TerminalNotes from './notes/TerminalNotes.svelte';

	let { session, hasDiagram, onclose }: { session: Session; hasDiagram: boolean; onclose: () => void } = $props();
	const { settings, workspace } = useApp();
	let t = $derived(settings.t.terminal);
	let machine = $derived(session.terminals.shown);

	function enlarge(): void {
		session.terminals.show(machine);
		workspace.area = 'terminal';
	}
</script>

<section class="peek" aria-label={t.label(machine)}>
	<p>
		<MachineGlyph mark={markOf(session, machine)} size={15} /><span>{machine}</span>
		{#if hasDiagram}<button class="button ghost small" onclick={() => workspace.showDiagram()}
				><Icon name="replicas" />{t.toDiagram}</button
			>{/if}
		<button class="icon-button" aria-label={t.open} title={t.open} onclick={enlarge}><Icon name="expand" /></button>
		<button class="icon-button" aria-label={t.closePeek} title={t.closePeek} onclick={onclose}
			><Icon name="cross" size={14} /></button
		>
	</p>
	{#key machine}<Terminal {session} {machine}><TerminalNotes {session} {machine} /></Terminal>{/key}
</section>

<style>
	.peek {
		display: flex;
		flex-direction: column;
		height: 100%;
		border-top: 1px solid var(--line-2);
		background: var(--term-bg);
	}

	p {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		flex: none;
		padding-left: 0.75rem;
		border-bottom: 1px solid var(--line);
		background: var(--sunk);
		font: 400 0.8125rem/1 var(--mono);
	}

	.button {
		font-family: var(--sans);
	}

	span {
		flex: 1;
	}
</style>
