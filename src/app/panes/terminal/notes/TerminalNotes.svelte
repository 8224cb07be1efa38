<!--
	@component The notes shown over a terminal, for example about a hanging command or a machine that's down.
-->
<script lang="ts">
	import MachineGlyph from '../../../ui/icons/MachineGlyph.svelte';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import Hanging from './Hanging.svelte';
	import { markOf, conditionLabel } from '../marks.ts';
	import { DRILL_REPORT } from '../lazy.ts';
	import PastNote from './PastNote.svelte';
	import PunctuationNote from './PunctuationNote.svelte';

	let { session, machine }: { session: Session; machine: string } = $props();
	const { settings, offersFaults, lessonNav } = useApp();
	let t = $derived(settings.t.terminal);
	let terminals = $derived(session.terminals);
	let isActive = $derived(machine === terminals.shown);
	let mark = $derived(markOf(session, machine));
	let condition = $derived(conditionLabel(mark, t));
	/** The repair for a machine that doesn't take commands, so that `fault` can't be typed there. */
	let repair = $derived.by(() => {
		if (!offersFaults || !lessonNav.isSimulated || session.facts.isCopy || session.facts.pastView) return undefined;
		if (mark.condition === 'off') return { label: settings.t.fault.powerOn, fault: `power on ${machine}` };
		return mark.condition === 'paused' ? { label: settings.t.fault.unpause, fault: `resume ${machine}` } : undefined;
	});
	let drill = $derived.by(() => {
		const last = session.facts.cluster.commands.findLast((command) => command.machine === machine);
		return last?.code !== undefined && /swarmlab +drill/.test(last.line) && last;
	});

	function runRepair(fault: string): void {
		if (!settings.hasTouch) terminals.screens.focus(machine);
		session.inject(fault);
	}
</script>

{#if isActive && session.facts.isCopy}<div class="note">{t.ofCopy}</div>
{:else if isActive && session.facts.pastView}<PastNote {session} />{/if}
<PunctuationNote {session} {machine} />
<Hanging {session} {machine} />
{#if condition}
	<p class="condition">
		<MachineGlyph {mark} size={15} />{machine}, {condition}
		{#if repair}<button class="button small" onclick={() => runRepair(repair.fault)}>{repair.label}</button>{/if}
	</p>
{:else if drill && DRILL_REPORT.current}
	<DRILL_REPORT.current.default {session} command={drill} />
{/if}

<style>
	.condition {
		display: flex;
		flex-wrap: wrap;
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

	button {
		font-family: var(--sans);
	}
</style>
