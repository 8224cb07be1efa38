<!-- @component The narrow layout's button that switches between the lesson and the terminal. -->
<script lang="ts">
	import { useApp } from '../../../state/app-state.svelte.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import { useNarrow } from '../narrow.ts';

	/** `blocks` is the number of the step's blocks that have been revealed. */
	let { session, blocks = 0 }: { session: Session; blocks?: number } = $props();
	const { settings, workspace } = useApp();
	const narrow = useNarrow()!;
	let other = $derived<'lesson' | 'terminal'>(narrow.front === 'lesson' ? 'terminal' : 'lesson');
	let seen = $state(Infinity);
	$effect(() => {
		if (narrow.front === 'lesson') seen = blocks;
	});

	function change(): void {
		if (other === 'lesson') return workspace.showLesson();
		// The button promises a prompt, even if the Browser tab was open last.
		if (session.terminals.pane) session.terminals.show(session.terminals.shown);
		workspace.showTerminal();
	}
</script>

{#if narrow.hasTerminal || other === 'lesson'}
	<button class="button switch" onclick={change}>
		<Icon name={other} />{settings.t.pane[other]}{#if other === 'lesson' && blocks > seen}<span
				role="img"
				aria-label={settings.t.narrow.unread}
			></span>{/if}
	</button>
{/if}

<style>
	.button.switch {
		position: relative;
		flex: none;
		flex-direction: column;
		gap: 0.125rem;
		min-width: 3.25rem;
		min-height: 2.75rem;
		padding: 0 0.25rem;
		font-size: 0.75rem;
		line-height: 1;
	}

	span {
		position: absolute;
		inset: 0.1875rem 0.1875rem auto auto;
		padding: 0.25rem;
		border: 1px solid var(--outline);
		border-radius: 50%;
		background: var(--honey);
	}
</style>
