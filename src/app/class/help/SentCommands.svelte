<!-- @component Lists what a learner had done when they asked for help, scrolled to what failed. -->
<script lang="ts">
	import type { LiveTexts } from '../../../languages/en/class/live.ts';
	import ActionList from '../../course/lesson/incident/ActionList.svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { hasFailed, type SentCommands, type SentRow } from './sent-commands.ts';

	let { commands, t }: { commands: SentCommands; t: LiveTexts['copy'] } = $props();
	const app = useApp();

	function scrollToFailure(list: HTMLElement): void {
		const row = list.querySelectorAll('li')[commands.opensAt]!;
		list.scrollTop = row.offsetTop - (list.clientHeight - row.offsetHeight) / 2;
	}

	/** Rewinds the copy to the end of a command, so that its output is the last thing in the terminal. */
	function showOutput({ machine, endedAt }: SentRow): void {
		app.workspace.showTerminal();
		app.session?.terminals.show(machine);
		void app.session?.time.seek(endedAt!);
	}
</script>

<!-- The list is inside the class's notices, but is too long to be announced with them. -->
<details
	aria-live="off"
	open={commands.failures > 0}
	ontoggle={({ currentTarget }) => scrollToFailure(currentTarget.querySelector('div')!)}
>
	<summary id="sent-commands">{t.commands(commands.failures)}</summary>
	<!-- The list is focusable so that it can be scrolled with the keyboard. -->
	<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
	<div tabindex="0" role="region" aria-labelledby="sent-commands">
		<ActionList rows={commands.rows}>
			{#snippet after(row)}
				{#if row.times > 1}<span>· {t.times(row.times)}</span>{/if}
				{#if hasFailed(row)}<button class="jump" onclick={() => showOutput(row)}>{t.output}</button>{/if}
			{/snippet}
		</ActionList>
	</div>
</details>

<style>
	details {
		border-bottom: 1px solid var(--line);
		background: var(--sunk);
	}

	summary {
		padding: 0.375rem 0.875rem;
		font-size: 0.84375rem;
		font-weight: 600;
		cursor: pointer;
	}

	div {
		position: relative;
		max-height: 14vh;
		padding-inline: 0.25rem;
		overflow-y: auto;
	}

	span,
	button {
		font-family: var(--sans);
	}

	button {
		min-height: 1.5rem;
		margin-left: 0.5rem;
	}
</style>
