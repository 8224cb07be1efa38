<!-- @component At the foot of the lesson: back, a hint, and on to the next step; after the last one to the next lesson. -->
<script lang="ts">
	import { classOf, courseOf } from '../progress/learner.ts';
	import { firstClick } from '../browser/first-click.ts';
	import Icon from '../icons/Icon.svelte';
	import { lessons } from '../course/site-index.ts';
	import { useApp } from '../state/app-state.svelte.ts';

	interface Props {
		done: boolean;
		moreHints: boolean;
		onturn: (index: number, byNext: boolean) => void;
		onhint: () => void;
	}

	let { done, moreHints, onturn, onhint }: Props = $props();
	const app = useApp();
	const { settings, walk } = app;
	let t = $derived(settings.t.step);
	let next = $derived(walk.lesson?.steps[walk.step + 1]);
	let nextLesson = $derived.by(() => {
		const titles = lessons.map(({ id, title }) => ({ id, title: title[settings.language], chapter: null }));
		const course = courseOf(titles, classOf(app.course.learner));
		return course[course.findIndex(({ id }) => id === walk.lesson?.id) + 1];
	});
</script>

<footer>
	<button class="button ghost" disabled={walk.step === 0} onclick={() => onturn(walk.step - 1, false)}
		><Icon name="chevron-left" />{t.back}</button
	>
	{#if moreHints}<button class="button ghost" onclick={firstClick(onhint)}><Icon name="hint" />{t.hint}</button>{/if}
	{#if next}
		<button
			class="button next"
			class:primary={done && !walk.isSkipping}
			aria-disabled={walk.isSkipping}
			onclick={firstClick(() => !walk.isSkipping && onturn(walk.step + 1, true))}
			><span>{walk.isSkipping ? t.skipping : done ? t.next(next.title) : t.nextAnyway}</span><Icon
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
<p class="visually-hidden" role="status">{walk.isSkipping ? t.skipping : ''}</p>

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
