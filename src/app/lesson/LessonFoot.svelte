<!-- @component At the foot of the lesson: back, a hint, and on to the next step; after the last one to the next lesson. -->
<script lang="ts">
	import { classOf, courseOf } from '../class/learner.ts';
	import { firstClick } from '../first-click.ts';
	import Icon from '../icons/Icon.svelte';
	import { lessons } from '../lesson-data.ts';
	import { useApp } from '../state.svelte.ts';

	interface Props {
		done: boolean;
		moreHints: boolean;
		onturn: (index: number, byNext: boolean) => void;
		onhint: () => void;
	}

	let { done, moreHints, onturn, onhint }: Props = $props();
	const app = useApp();
	let t = $derived(app.t.step);
	let next = $derived(app.lesson?.steps[app.step + 1]);
	let nextLesson = $derived.by(() => {
		const titles = lessons.map(({ id, title }) => ({ id, title: title[app.language], chapter: null }));
		const course = courseOf(titles, classOf(app.learner));
		return course[course.findIndex(({ id }) => id === app.lesson?.id) + 1];
	});
</script>

<footer>
	<button class="button ghost" disabled={app.step === 0} onclick={() => onturn(app.step - 1, false)}
		><Icon name="chevron-left" />{t.back}</button
	>
	{#if moreHints}<button class="button ghost" onclick={firstClick(onhint)}><Icon name="hint" />{t.hint}</button>{/if}
	{#if next}
		<button
			class="button next"
			class:primary={done && !app.isSkipping}
			aria-disabled={app.isSkipping}
			onclick={firstClick(() => !app.isSkipping && onturn(app.step + 1, true))}
			><span>{app.isSkipping ? t.skipping : done ? t.next(next.title) : t.nextAnyway}</span><Icon
				name="chevron-right"
			/></button
		>
	{:else if nextLesson && done}
		{@const { id, title } = nextLesson}
		<button class="button primary next" onclick={firstClick(() => app.go({ page: 'lesson', lesson: id, step: '' }))}
			><span>{t.nextLesson(title)}</span><Icon name="chevron-right" /></button
		>
	{/if}
</footer>
<p class="visually-hidden" role="status">{app.isSkipping ? t.skipping : ''}</p>

<style>
	footer {
		display: flex;
		align-items: center;
		gap: 0.25rem;
		flex: none;
		min-height: 3.5rem;
		padding: 0.5rem 0.875rem;
		border-top: 1px solid var(--line);
	}

	/* Only the title of what comes next gives way. */
	.button:not(.next) {
		flex: none;
		white-space: nowrap;
	}

	.next {
		margin-left: auto;
		min-width: 0;
	}

	.next span {
		overflow: hidden;
		text-overflow: ellipsis;
		text-wrap: balance;
		display: -webkit-box;
		-webkit-box-orient: vertical;
		-webkit-line-clamp: 2;
		line-clamp: 2;
	}
</style>
