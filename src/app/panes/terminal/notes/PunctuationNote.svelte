<!-- @component Explains a copied prompt or a character that the shell doesn't understand, and offers to repair it. -->
<script lang="ts">
	import Icon from '../../../ui/icons/Icon.svelte';
	import { PUNCTUATION } from '../../../xterm/lazy.ts';
	import { mayNeedRepair } from '../../../xterm/pasted-prompt.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../../settings/settings.svelte.ts';

	let { session, machine }: { session: Session; machine: string } = $props();
	const settings = useSettings();
	let t = $derived(settings.t);
	let terminals = $derived(session.terminals);
	let command = $derived(
		terminals.punctuationWarning?.machine === machine ? terminals.punctuationWarning.text : undefined
	);
	let sentence = $derived.by(() => {
		if (command === undefined || !PUNCTUATION.current) return '';
		const { copiedPrompt, describeBadPunctuation } = PUNCTUATION.current;
		const prompt = copiedPrompt(command);
		const signs = describeBadPunctuation(command);
		return [
			prompt && t.terminal.prompt(prompt),
			signs && t.terminal.punctuation(signs.chinese, signs.found, signs.needs)
		]
			.filter(Boolean)
			.join(' ');
	});
	/** Once dismissed, the note stays hidden until its message changes. */
	let isDismissed = $derived(sentence === '');

	// The last command, if it failed. It's checked too, because a line sent together with Enter (as on phones) is never
	// checked at the prompt.
	let failed = $derived.by(() => {
		const last = session.facts.cluster.commands.findLast((one) => one.machine === machine);
		return last?.code ? last.line : '';
	});
	$effect(() => {
		if (mayNeedRepair(failed)) terminals.checkPunctuation(machine, failed);
	});

	function fix(): void {
		terminals.replaceLine(machine, PUNCTUATION.loaded!.repaired(command!));
		if (!settings.hasTouch) terminals.screens.focus(machine);
	}
</script>

<div role="status">
	{#if sentence && !isDismissed}
		<div class="note punctuation">
			<Icon name="question" size={18} />
			<p>{sentence}</p>
			<button class="button small" onclick={fix}>{t.terminal.fixPunctuation}</button>
			<button class="icon-button" aria-label={t.recording.dismiss} onclick={() => (isDismissed = true)}>
				<Icon name="cross" size={14} />
			</button>
		</div>
	{/if}
</div>

<style>
	p {
		flex: 1;
		overflow-wrap: anywhere;
	}

	button {
		flex: none;
	}
</style>
