<!-- @component Lists what has to stay true throughout the lesson, in one line below the goals. -->
<script lang="ts">
	import type { Invariant } from '../../../../core/lesson/lesson-types.ts';
	import type { InvariantState } from '../../../../core/lesson/run/invariant-watch.ts';
	import type { ClusterView } from '../../../../core/view/cluster.ts';
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import { INVARIANT_REQUESTS } from '../lazy.ts';
	import { useLessonText } from '../lesson-text.ts';

	interface Props {
		invariants: readonly Invariant[];
		states: readonly InvariantState[] | undefined;
		/** The index of the invariant whose site didn't answer in a test, or -1. */
		failed: number;
		/** The cluster as it's shown. */
		source: { readonly cluster: ClusterView };
	}

	let { invariants, states, failed, source }: Props = $props();
	const ownText = useLessonText();
	const settings = useSettings();
	let t = $derived(settings.t.goals.always);
	let hasRequests = $derived(source.cluster.journeys.recent.length + source.cluster.visitors.size > 0);
	let requests = $derived(hasRequests ? INVARIANT_REQUESTS.current : undefined);
	const SIGNS = { holds: '✓', unknown: '·', gap: '…', partly: '!', broken: '✕' } as const;

	function statusOf(index: number): keyof typeof SIGNS {
		const state = states?.[index];
		if (state?.isBroken ?? index === failed) return 'broken';
		if (state?.downAt !== undefined) return 'gap';
		// Grading accepts a site that answers at all, but a tick would deny the requests that are failing.
		if (requests?.isInvariantInTrouble(invariants[index]!, source.cluster)) return 'partly';
		return !state || state.needsRequest ? 'unknown' : 'holds';
	}
</script>

<p class="always">
	<span>{t.title}</span>
	{#each invariants as { name, say }, index (name)}
		{const status = $derived(statusOf(index))}
		<span data-invariant={status}>
			<b aria-hidden="true">{SIGNS[status]}</b><span {...ownText()}>{@html say}</span><span
				class={{ 'visually-hidden': status !== 'partly' }}
			>
				{t[status]}
			</span>
		</span>
	{/each}
</p>

<style>
	p {
		display: flex;
		flex-wrap: wrap;
		gap: 0 0.625rem;
		color: var(--ink-3);
		font-size: 0.78125rem;
		line-height: 1.45;
	}

	b {
		display: inline-block;
		min-width: 1.125em;
		font-weight: 400;
	}

	[data-invariant='partly'] {
		color: var(--bad-ink);
	}

	[data-invariant='broken'] {
		color: var(--bad-ink);
		font-weight: 600;
	}
</style>
