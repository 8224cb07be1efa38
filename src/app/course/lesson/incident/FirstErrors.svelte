<!-- @component Above a debrief's diagram, while that shows the problem: the first errors that followed its cause. -->
<script lang="ts">
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../../page/settings/settings.svelte.ts';
	import { formatClock } from '../../../ui/widgets/clock.ts';
	import { untouchedUntil } from './account.ts';
	import { firstErrors } from './errors.ts';
	import { wordsIn } from './words.ts';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let causeAt = $derived(session.facts.presentLesson?.moments?.cause ?? 0);
	let errors = $derived(firstErrors(session.facts.past.events, causeAt, session.arrival));
	let until = $derived.by(() => {
		void session.facts.version;
		return untouchedUntil(session.facts.past.events, session.arrival);
	});
</script>

{#each errors as { t, machine, task, text } (task)}
	{#if t <= session.now && session.now <= until}
		<p>
			<strong>{wordsIn(settings).reported(formatClock(t), task || 'Docker', machine)}</strong>
			<samp lang="en">{text}</samp>
		</p>
	{/if}
{/each}

<style>
	p {
		padding: 0.1875rem 0.875rem;
		border-bottom: 1px solid var(--line);
		background: var(--panel);
		font-size: 0.75rem;
		line-height: 1.4;
		overflow-wrap: anywhere;
	}

	strong {
		color: var(--bad-ink);
		font-weight: 600;
	}

	samp {
		font-family: var(--mono);
	}
</style>
