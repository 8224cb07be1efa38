<!--
	@component The notes shown over a terminal, for example about a hanging command or a machine that's down.
-->
<script lang="ts">
	import MachineGlyph from '../../../ui/icons/MachineGlyph.svelte';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../../page/settings/settings.svelte.ts';
	import Hanging from './Hanging.svelte';
	import { markOf, conditionLabel } from '../marks.ts';
	import { DRILL_REPORT } from '../lazy.ts';
	import PastNote from './PastNote.svelte';
	import PunctuationNote from './PunctuationNote.svelte';

	let { session, machine }: { session: Session; machine: string } = $props();
	const settings = useSettings();
	let t = $derived(settings.t.terminal);
	let terminals = $derived(session.terminals);
	let isActive = $derived(machine === terminals.shown);
	let mark = $derived(markOf(session, machine));
	let condition = $derived(conditionLabel(mark, t));
	let drill = $derived.by(() => {
		const last = session.facts.cluster.commands.findLast((command) => command.machine === machine);
		return last?.code !== undefined && /swarmlab +drill/.test(last.line) && last;
	});
</script>

{#if isActive && session.facts.isCopy}<div class="note">{t.ofCopy}</div>
{:else if isActive && session.facts.pastView}<PastNote {session} />{/if}
<PunctuationNote {session} {machine} />
<Hanging {session} {machine} />
{#if condition}
	<p class="condition"><MachineGlyph {mark} size={15} />{machine}, {condition}</p>
{:else if drill && DRILL_REPORT.current}
	<DRILL_REPORT.current.default {session} command={drill} />
{/if}

<style>
	.condition {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		align-self: start;
		padding: 0.25rem 0.75rem;
		border: 1px dashed var(--line-2);
		border-radius: 6px;
		background: var(--term-bg);
		color: var(--ink-2);
		font: 400 0.78125rem/1.5 var(--mono);
	}
</style>
