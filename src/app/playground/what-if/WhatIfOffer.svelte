<!-- @component Offers "What if?" in a sandbox's machine menus, and holds the question that's being answered. -->
<script lang="ts">
	import type { Question } from '../../../core/sandbox/answer.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { WHAT_IF } from '../lazy.ts';

	let { session }: { session: Session } = $props();
	const { workspace } = useApp();
	let question = $state.raw<Question>();
	/** The answer's film would show what an unsolved puzzle hides. */
	let isOffered = $derived(session.phase === 'live' && !session.shape?.classic && !session.isCauseHidden);

	$effect(() => {
		if (!isOffered) return;
		workspace.onWhatIf = (asked) => (question = asked);
		return () => (workspace.onWhatIf = question = undefined);
	});
</script>

{#if question && WHAT_IF.current}
	{#key question}<WHAT_IF.current.default {session} {question} onclose={() => (question = undefined)} />{/key}
{/if}
