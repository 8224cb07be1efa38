<!-- @component The latest commands and their whole output as ordinary text, which a screen reader can move through. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import { resultOf } from '../../simulation/session/command-result.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';

	let { session, onclose }: { session: Session; onclose: () => void } = $props();
	const settings = useSettings();
	const MAX_COMMANDS = 20;
	const REFOCUS_MS = 200;

	// The text doesn't follow new output, so that readers keep their place.
	const results = untrack(() => {
		const { outputs, screens } = session.terminals;
		const commands = session.facts.cluster.commands.slice(-MAX_COMMANDS).reverse();
		return commands.flatMap((command) => {
			const { machine, line } = command;
			const isLast = command === commands.find((other) => other.machine === machine);
			const text =
				resultOf(outputs, command, settings.language)?.lines.join('\n') ??
				(isLast ? screens.lastOutput(machine) : undefined);
			return text === undefined ? [] : [{ title: `${machine}: ${line}`, text }];
		});
	});

	let dialog: HTMLDialogElement;
	let heading: HTMLElement;
	$effect(() => {
		// Orca misses the focus that a closing dialog restores, and would then take a terminal's keys for its own.
		const opener = document.activeElement as HTMLElement | null;
		opener?.blur();
		dialog.showModal();
		heading.focus();
		return () => setTimeout(() => opener?.focus(), REFOCUS_MS);
	});
</script>

<dialog bind:this={dialog} aria-labelledby="output-title" {onclose}>
	<header>
		<h2 id="output-title" tabindex="-1" bind:this={heading}>{settings.t.live.output}</h2>
		<button class="icon-button" aria-label={settings.t.recording.dismiss} onclick={() => dialog.close()}>
			<Icon name="cross" size={14} />
		</button>
	</header>
	{#each results as result (result)}
		<h3><code>{result.title}</code></h3>
		<pre>{result.text}</pre>
	{:else}
		<p>{settings.t.live.noOutput}</p>
	{/each}
</dialog>

<style>
	dialog {
		width: 70rem;
		overflow-wrap: anywhere;
	}

	header {
		display: flex;
		align-items: center;
		justify-content: space-between;
	}

	h3 {
		margin: 0.75rem 0 0.25rem;
		font-size: inherit;
		font-weight: 600;
	}

	pre {
		margin: 0;
		font-family: var(--mono);
		font-size: 0.8125rem;
		white-space: pre-wrap;
	}
</style>
