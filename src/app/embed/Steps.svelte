<!-- @component A progress indicator with one button per embedded step. -->
<script lang="ts">
	import type { Lesson } from '../../core/lesson/lesson-types.ts';
	import StepCell from '../course/lesson/navigation/StepCell.svelte';
	import type { Session } from '../simulation/session/session.svelte.ts';
	import { useApp } from '../state/app-state.svelte.ts';
	import type { EmbedState } from './embed-state.svelte.ts';

	let { lesson, session }: { lesson: Lesson; session: Session } = $props();
	const app = useApp() as EmbedState;
	const { settings, lessonNav } = app;
	let t = $derived(settings.t.step);

	let cells = $derived.by(() => {
		const { notes } = session;
		const { lessonState } = session.facts;
		const { first, last } = app.range;
		return lesson.steps.slice(first, last + 1).map(({ id, title, challenge }, i) => {
			const index = first + i;
			const isDone = lessonState?.steps[index]?.done && !notes.played[id];
			const state =
				index === lessonNav.step
					? ('here' as const)
					: isDone
						? notes.isAssisted(id)
							? ('assisted' as const)
							: ('done' as const)
						: notes.skipped[id]
							? ('skipped' as const)
							: challenge
								? ('challenge' as const)
								: ('todo' as const);
			return { id, index, title, state };
		});
	});
</script>

{#if cells.length > 1}
	<ol aria-label={t.progress}>
		{#each cells as { id, index, title, state } (id)}
			<li>
				<button
					aria-label={`${index + 1}. ${title}, ${t.state[state]}`}
					{title}
					aria-current={state === 'here' ? 'step' : undefined}
					onclick={() => void lessonNav.goToStep(index)}
				>
					<StepCell {state} size={17} />
				</button>
			</li>
		{/each}
	</ol>
{/if}

<style>
	ol {
		display: flex;
		min-width: 0;
		overflow: hidden;
	}

	button {
		display: grid;
		place-items: center;
		width: 1.0625rem;
		height: 1.75rem;
	}

	button:hover {
		border-radius: 3px;
		background: var(--hover);
	}

	button:focus-visible {
		outline-offset: -2px;
	}

	@media (max-width: 559.98px) {
		ol {
			display: none;
		}
	}
</style>
