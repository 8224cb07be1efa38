<!--
	@component The notes shown over a terminal, for example about a hanging command, a machine that's down, or a join
	token to insert.
-->
<script lang="ts">
	import MachineGlyph from '../../../ui/icons/MachineGlyph.svelte';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { isEmbedded } from '../../../page/routing/address.ts';
	import { useSettings } from '../../../page/settings/settings.svelte.ts';
	import Hanging from './Hanging.svelte';
	import { markOf, conditionLabel } from '../marks.ts';
	import { DRILL_REPORT, ERROR_OFFER } from '../lazy.ts';
	import PastNote from './PastNote.svelte';
	import PunctuationNote from './PunctuationNote.svelte';
	import { tokenOffer } from '../token-offer.ts';

	let { session, machine }: { session: Session; machine: string } = $props();
	const settings = useSettings();
	let t = $derived(settings.t.terminal);
	let terminals = $derived(session.terminals);
	let isActive = $derived(machine === terminals.shown);
	let mark = $derived(markOf(session, machine));
	let condition = $derived(conditionLabel(mark, t));
	/** The token offer. On phones, `PhoneInput` shows it instead. */
	let offer = $derived(isActive && !settings.touch ? tokenOffer(session, machine, t) : undefined);
	let drill = $derived.by(() => {
		void session.facts.version;
		const last = session.facts.cluster.commands.findLast((command) => command.machine === machine);
		return last?.code !== undefined && /swarmlab +drill/.test(last.line) && last;
	});
	/** Only load this component once a command has finished or is hanging. */
	let ErrorOffer = $derived(
		!isEmbedded && (terminals.lastPrinted[machine] ?? session.playback.status.waits?.hangs[machine])
			? ERROR_OFFER.current?.default
			: undefined
	);

	function insertToken(): void {
		terminals.insertToken(machine);
		terminals.screens.focus(machine);
	}
</script>

{#if isActive && session.facts.isCopy}<div class="note">{t.ofCopy}</div>
{:else if isActive && session.facts.pastView}<PastNote {session} />{/if}
<PunctuationNote {session} {machine} />
<Hanging {session} {machine} />
{#if condition}
	<p class="condition"><MachineGlyph {mark} size={15} />{machine}, {condition}</p>
{:else if drill && DRILL_REPORT.current}
	<DRILL_REPORT.current.default {session} command={drill} />
{:else if offer}
	<button class="button small insert" onclick={insertToken}
		>{offer.label}<span class="key" aria-hidden="true">F2</span></button
	>
{/if}
<ErrorOffer {session} {machine} />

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

	.insert {
		align-self: start;
	}
</style>
