<!-- @component Lists the learners who have asked for help, beginning with the one who has waited longest. -->
<script lang="ts">
	import { writeRoute } from '../../routing/route.ts';
	import { hasFinished, type RoomLesson } from '../live/group-by-step.ts';
	import { teaching } from '../live/live-teacher.svelte.ts';
	import { useTexts } from '../texts.ts';
	import { helpRoute } from './help-route.ts';

	let { lessons }: { lessons: readonly RoomLesson[] } = $props();
	const texts = useTexts();
	let t = $derived(texts().live.requests);
	let requests = $derived(
		teaching.seats
			.flatMap(({ seat, work, help }) => (help ? { ...help, seat, work } : []))
			.sort((a, b) => a.savedAt - b.savedAt)
	);
</script>

<p class="visually-hidden" role="status">{requests.length > 0 ? t.title(requests.length) : ''}</p>
{#if requests.length > 0}
	<section id="requests" aria-labelledby="requests-title">
		<h3 id="requests-title">{t.title(requests.length)}</h3>
		<ol>
			{#each requests as { id, seat, work, at, savedAt } (seat)}
				{const lesson = $derived(lessons.find((one) => one.id === at.lesson))}
				{const isSolved = $derived(hasFinished(work, at))}
				<li>
					<p id="request-{id}">
						<strong>{work.name}</strong>
						{lesson?.steps.find((one) => one.id === at.step)?.title} · {t.waiting(
							Math.floor((teaching.now - savedAt) / 60_000)
						)}
						{#if isSolved}· {t.solved}{/if}
					</p>
					<a class="button small" href={writeRoute(helpRoute(id))} aria-describedby="request-{id}">{t.open}</a>
					<button
						class="button small ghost"
						aria-describedby="request-{id}"
						onclick={() => void teaching.closeHelp(id)}
					>
						{t.close}
					</button>
				</li>
			{/each}
		</ol>
	</section>
{/if}

<style>
	section {
		padding: 0.75rem 1rem;
		border-radius: 8px;
		background: var(--honey-soft);
	}

	h3 {
		margin: 0;
		font-size: 0.875rem;
		font-weight: 650;
	}

	li {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.25rem 0.5rem;
		margin-top: 0.5rem;
	}

	li p {
		flex: 1 1 16rem;
		overflow-wrap: anywhere;
		font-size: 0.875rem;
	}

	strong {
		margin-right: 0.5rem;
		font-weight: 600;
	}
</style>
