<!-- @component Rows of a menu that lead to each lesson. -->
<script lang="ts">
	import { headOf } from '../course/site-index.ts';
	import Icon from '../icons/Icon.svelte';
	import { useApp } from '../state/app-state.svelte.ts';

	let { role }: { role?: 'menuitem' } = $props();
	const app = useApp();
	const { settings, course } = app;
	let t = $derived(settings.t.top);
</script>

{#each course.entries as lesson (lesson.id)}
	{@const head = headOf(lesson, settings.language)}
	{#if head}
		<button class="row lesson" {role} onclick={() => app.go({ page: 'lesson', lesson: lesson.id, step: '' })}>
			<Icon name="lesson" />
			<span>
				<strong>{head.title}</strong>
				<small>{t.steps(head.steps.length)}, {t.minutes(head.minutes)}</small>
			</span>
		</button>
	{/if}
{/each}

<style>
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
