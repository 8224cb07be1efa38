<!-- @component The notices below the top bar: error messages, and the offer to resume a lesson. -->
<script lang="ts">
	import { LIVE, liveClass } from '../../class/live/lazy.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import StorageNotice from './StorageNotice.svelte';

	let { hasLesson }: { hasLesson: boolean } = $props();
	const { settings, notices, lessons, lessonNav, course, views, visit } = useApp();
	let t = $derived(settings.t);
	let live = $derived(liveClass && LIVE.current);
	let classwork = $derived(course.assignment && lessonNav.isSimulated && views.classwork.current);
</script>

<StorageNotice />
{#if live}<live.LiveNotes />{/if}
{#if classwork && visit.isConfirmed}<classwork.Reminder />{/if}
{#if notices.note}
	<div
		class={['note', { bad: notices.note.tone === 'bad', wide: notices.note.secondAction }]}
		role={notices.note.action ? 'status' : 'alert'}
	>
		<Icon name={notices.note.tone === 'bad' ? 'cross' : 'question'} size={18} />
		<p><strong>{notices.note.title}</strong> {notices.note.text}</p>
		{#each [notices.note.action, notices.note.secondAction] as action, i (i)}
			{#if action}<button class="button small" onclick={action.run}>{action.text}</button>{/if}
		{/each}
		<button class="button small" onclick={() => notices.dismiss()}>{t.recording.dismiss}</button>
	</div>
{/if}
{#if hasLesson && lessons.resumeAt !== undefined && lessonNav.lesson}
	<div class="note" role="status">
		<Icon name="flag" size={18} />
		<p>{t.resume.left(lessonNav.lesson.steps[lessons.resumeAt]!.title)}</p>
		<button class="button small" onclick={() => void lessons.acceptResume()}>{t.resume.goOn}</button>
		<button class="icon-button" aria-label={t.recording.dismiss} onclick={() => (lessons.resumeAt = undefined)}>
			<Icon name="cross" size={14} />
		</button>
	</div>
{/if}

<style>
	.note {
		align-items: center;
		flex: none;
		border-radius: 0;
		border-bottom: 1px solid var(--line);
	}

	.note p {
		flex: 1;
	}

	/* Three buttons leave too little room for the text on a phone, so they go below it. */
	.wide {
		flex-wrap: wrap;
	}

	.wide p {
		flex-basis: 16rem;
	}
</style>
