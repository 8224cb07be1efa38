<!-- @component Undo, Redo as soon as there's something to redo, and the branches as soon as there are several. -->
<script lang="ts">
	import Icon from '../icons/Icon.svelte';
	import { useSettings } from '../settings/settings.svelte.ts';
	import { BRANCHES } from './parts.ts';
	import type { Session } from '../session/session.svelte.ts';

	let { session, idle }: { session: Session; idle: boolean } = $props();
	const settings = useSettings();
	let words = $derived(settings.t.timeMachine);
	/** What was done so far. */
	let acts = $derived.by(() => {
		void session.facts.version;
		return session.facts.present.timeline.commands + session.facts.present.timeline.faults;
	});
	let others = $derived(session.time.branches.others.length);
	let isOpen = $state(false);
</script>

<button
	class="icon-button"
	disabled={idle || acts === 0}
	aria-label={words.undo}
	title={`${words.undo} (Ctrl+Z)`}
	onclick={() => void session.time.undo()}><Icon name="undo" /></button
>
{#if session.time.canRedo}
	<button
		class="icon-button"
		disabled={idle}
		aria-label={words.redo}
		title={`${words.redo} (Ctrl+Shift+Z)`}
		onclick={() => void session.time.redo()}><Icon name="redo" /></button
	>
{/if}
{#if others > 0}
	<button
		class="icon-button"
		disabled={idle}
		aria-label={words.open(others + 1)}
		title={words.open(others + 1)}
		onclick={() => (isOpen = true)}><Icon name="branch" /></button
	>
{/if}
{#if isOpen}
	{@const part = BRANCHES.now}
	{#if part}<part.default {session} onclose={() => (isOpen = false)} />{/if}
{/if}
