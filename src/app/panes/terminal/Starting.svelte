<!-- @component A loading indicator for the terminals, shown if starting takes noticeably long. -->
<script lang="ts">
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let t = $derived(settings.t.terminal);
	let replaying = $derived(session.playback.status.replaying);

	const SILENT_MS = 300;
	let isSlow = $state(false);
	$effect(() => {
		const timer = setTimeout(() => (isSlow = true), SILENT_MS);
		return () => clearTimeout(timer);
	});
</script>

{#if isSlow && !session.stopped}
	<p class="starting" role="status">
		<svg width="58" height="20" viewBox="0 0 58 20" aria-hidden="true">
			{#each [0, 1, 2] as n (n)}
				<path transform="translate({n * 19 + 1} 0)" class="fill-{n}" d="M9 1 16.8 5.5v9L9 19 1.2 14.5v-9z" />
			{/each}
		</svg>
		{replaying ? t.replaying(replaying.done, replaying.of) : t.starting(session.shape?.machines.length ?? 0)}
	</p>
{/if}

<style>
	.starting {
		position: absolute;
		display: grid;
		gap: 0.625rem;
		padding: 1.25rem 1rem;
		color: var(--ink-2);
		font-size: 0.875rem;
	}

	.starting path {
		fill: transparent;
		stroke: var(--outline);
		stroke-width: 1.4;
		stroke-linejoin: round;
		animation: fill 400ms var(--e-out) forwards;
	}

	.starting .fill-1 {
		--cell: var(--honey);
		animation-delay: 400ms;
	}

	.starting .fill-2 {
		animation-delay: 800ms;
	}

	@keyframes fill {
		to {
			fill: var(--cell, var(--ink));
		}
	}
</style>
