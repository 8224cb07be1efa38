<!-- @component The explanation line below the stage, with the time controls at its end. -->
<script lang="ts">
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { watchPause } from '../time/pause.svelte.ts';
	import SkipWait from '../time/SkipWait.svelte';
	import TimeTools from '../time/TimeTools.svelte';
	import ExplanationLine from './ExplanationLine.svelte';

	let { session }: { session: Session } = $props();
	const { workspace } = useApp();
	let hasTimeline = $derived(workspace.isOpen('timeline'));
	const pause = watchPause(() => session);
</script>

<ExplanationLine {session} hasTime={hasTimeline}>
	{#snippet skip()}
		{#if hasTimeline || !(pause.isShown || session.facts.pastView)}<SkipWait {session} />{/if}
	{/snippet}
	<TimeTools {session} hasSkip={false} />
</ExplanationLine>
