<!-- @component One menu row per lesson, grouped by the stages of the course. -->
<script lang="ts">
	import { headOf } from '../../catalog/site-index.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useApp } from '../../state/app-state.svelte.ts';

	let { role }: { role?: 'menuitem' } = $props();
	const app = useApp();
	const { settings, course, router, lessonNav } = app;
	let t = $derived(settings.t.top);
	let progress = $derived.by(() => {
		// Track the open lesson's progress, because it can be saved while the menu is open.
		void app.saving.progress;
		return app.saving.allProgress.all();
	});
	let stages = $derived(
		course.entries.map(({ chapter }) => {
			const title = (chapter?.stage ?? chapter)?.title[settings.language];
			return chapter?.stage?.optional ? `${title} · ${settings.t.home.optional}` : title;
		})
	);
</script>

{#each course.entries as lesson, i (lesson.id)}
	{@const head = headOf(lesson, settings.language)}
	{@const isHere = router.route.page === 'lesson' && lesson.id === lessonNav.lesson?.id}
	{#if stages[i] !== stages[i - 1]}<p class="stage">{stages[i]}</p>{/if}
	{#if head}
		{@const isDone = head.steps.every(({ id }) => progress[lesson.id]?.done.includes(id))}
		<button
			class="row lesson"
			{role}
			aria-current={isHere}
			onclick={() => app.go({ page: 'lesson', lesson: lesson.id, step: '' })}
		>
			<Icon name={isDone ? 'check' : isHere ? 'chevron-right' : 'lesson'} />
			<span>
				<strong>{head.title}</strong>
				<small
					>{isDone ? `${settings.t.contents.cells.done} · ` : ''}{t.steps(head.steps.length)}, {t.minutes(
						head.minutes
					)}</small
				>
			</span>
		</button>
	{/if}
{/each}

<style>
	.stage {
		padding: 0.625rem 0.625rem 0.25rem;
		color: var(--ink-2);
		font-size: 0.75rem;
		font-weight: 600;
	}

	[aria-current='true'] {
		box-shadow: inset 4px 0 0 var(--honey);
	}

	.lesson span {
		display: grid;
		padding: 0.25rem 0;
	}

	.lesson small {
		color: inherit;
		font-size: 0.75rem;
		opacity: 0.85;
	}
</style>
