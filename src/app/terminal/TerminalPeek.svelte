<!-- @component On a phone, the terminal in which a command of the lesson runs, below the lesson. Takes the session. -->
<script lang="ts">
	import { markOfMachine } from '../../core/view/machine-mark.ts';
	import Icon from '../icons/Icon.svelte';
	import MachineGlyph from '../icons/MachineGlyph.svelte';
	import type { Session } from '../session/session.svelte.ts';
	import { useApp } from '../state/app-state.svelte.ts';
	import Terminal from './Terminal.svelte';

	let { session, onclose }: { session: Session; onclose: () => void } = $props();
	const { settings, workspace } = useApp();
	let t = $derived(settings.t.terminal);
	let mark = $derived.by(() => {
		void session.facts.version;
		return markOfMachine(session.facts.cluster, session.terminals.shown, session.shapeOf(session.terminals.shown));
	});
</script>

<section class="peek" aria-label={t.label(session.terminals.shown)}>
	<p>
		<MachineGlyph {mark} size={15} /><span>{session.terminals.shown}</span>
		<button class="icon-button" aria-label={t.open} title={t.open} onclick={() => (workspace.area = 'terminal')}
			><Icon name="expand" /></button
		>
		<button class="icon-button" aria-label={t.closePeek} title={t.closePeek} onclick={onclose}
			><Icon name="cross" size={14} /></button
		>
	</p>
	<div class="place">
		{#key session.terminals.shown}<Terminal {session} machine={session.terminals.shown} />{/key}
	</div>
</section>

<style>
	.peek {
		display: flex;
		flex: none;
		flex-direction: column;
		height: 38%;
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

	span {
		flex: 1;
	}

	.place {
		position: relative;
		flex: 1;
		min-height: 0;
	}
</style>
