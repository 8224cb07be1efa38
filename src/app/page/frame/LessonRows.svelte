<!-- @component One menu row per lesson. If the course has a core, only the open lesson's stage is listed, or else the core. -->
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
	let groups = $derived.by(() => {
		// Track the open lesson's progress, because it can be saved while the menu is open.
		void app.saving.progress;
		const saved = app.saving.allProgress.all();
		const chapters = overview(course.entries, settings.lessonLanguage, (id) => saved[id], undefined);
		const all = stagesOf(chapters, settings.lessonLanguage, settings.t.home.core);
		if (!all[0]?.isCore) return all;
		const here = all.find(({ rows }) => rows.some(({ id }) => id === open)) ?? all[0];
		return here.isCore ? [here] : here.chapters;
	});

	/** Moves the menu to the open lesson. The row does this itself, because the course may load after the menu has opened. */
	function reveal(row: HTMLElement): () => void {
		// The menu gets its height, and focuses its first row, before this frame.
		const frame = requestAnimationFrame(() => {
			const menu = row.closest('[role=menu]')!;
			const [own, all] = [row.getBoundingClientRect(), menu.getBoundingClientRect()];
			if (own.bottom > all.bottom - own.height) menu.scrollTop += (own.top + own.bottom - all.top - all.bottom) / 2;
			row.focus({ preventScroll: true });
		});
		return () => cancelAnimationFrame(frame);
	}
</script>

{#each groups as group (group.id)}
	<p class="stage">{group.title}</p>
	{#each group.rows as { id, title, state, cells, minutes } (id)}
		{const isDone = $derived(state === 'done')}
		<button
			class="row lesson"
			{role}
			aria-current={id === open}
			{@attach role && id === open && reveal}
			onclick={() => app.go({ page: 'lesson', lesson: id, step: '' })}
		>
			<Icon name={isDone ? 'check' : id === open ? 'chevron-right' : 'lesson'} />
			<span>
				<strong>{title}</strong>
				<small>
					{isDone ? `${settings.t.contents.cells.done} · ` : ''}{t.steps(cells.length)}, {t.minutes(minutes)}
				</small>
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
