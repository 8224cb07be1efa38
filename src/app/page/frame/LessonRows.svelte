<!-- @component One menu row per lesson, grouped by stage. Beside a core, only the open lesson's stage is listed. -->
<script lang="ts">
	import { overview } from '../../catalog/overview.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { stagesOf } from '../contents/stages.ts';

	let { role }: { role?: 'menuitem' } = $props();
	const app = useApp();
	const { settings, course, router, lessonNav } = app;
	let t = $derived(settings.t.top);
	let open = $derived(router.route.page === 'lesson' ? lessonNav.lesson?.id : undefined);
	let stages = $derived.by(() => {
		// Track the open lesson's progress, because it can be saved while the menu is open.
		void app.saving.progress;
		const saved = app.saving.allProgress.all();
		const chapters = overview(course.entries, settings.language, (id) => saved[id], undefined);
		return stagesOf(chapters, settings.language, settings.t.home.core).filter(({ rows }) => {
			const electives = rows.filter(({ isElective }) => isElective);
			return electives.length === 0 || electives.some(({ id }) => id === open);
		});
	});
</script>

{#each stages as stage (stage.id)}
	<p class="stage">{stage.optional ? `${stage.title} · ${settings.t.home.optional}` : stage.title}</p>
	{#each stage.rows as { id, title, state, cells, minutes } (id)}
		{@const isDone = state === 'done'}
		<button
			class="row lesson"
			{role}
			aria-current={id === open}
			onclick={() => app.go({ page: 'lesson', lesson: id, step: '' })}
		>
			<Icon name={isDone ? 'check' : id === open ? 'chevron-right' : 'lesson'} />
			<span>
				<strong>{title}</strong>
				<small
					>{isDone ? `${settings.t.contents.cells.done} · ` : ''}{t.steps(cells.length)}, {t.minutes(minutes)}</small
				>
			</span>
		</button>
	{/each}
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
