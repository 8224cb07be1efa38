<!-- @component Shows the learner's assignment, with its due date, the points so far, and a button to hand it in. -->
<script lang="ts">
	import { LESSON_POINTS, totalOf } from '../../../core/grading/marks.ts';
	import { linkForHome } from '../../../classroom/homework-link.ts';
	import { writeRoute } from '../../routing/route.ts';
	import { classOf } from '../../storage/progress/learner.ts';
	import ClassLink from '../links/ClassLink.svelte';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { classNow } from '../live/class-clock.svelte.ts';
	import { joinedClass } from '../live/joined.ts';
	import type { RequestFailure } from '../live/client.ts';
	import { lastHandIn, assignmentProgress, unsentSteps } from './assignment-progress.ts';
	import { mayHandIn, saveProgress, sendProgress } from './save-progress.ts';
	import { dueText } from '../time-text.ts';
	import { classTextsFor } from '../texts.ts';

	let { isBrief = false }: { /** True for the compact layout at the end of a lesson. */ isBrief?: boolean } = $props();
	const app = useApp();
	const { course, lessons, notices, saving, settings, lessonNav } = app;
	let t = $derived(classTextsFor(settings.language)?.handIn);
	let assignment = $derived(course.assignment);
	let rows = $derived(assignmentProgress(app));
	let live = $derived(joinedClass(course.learner));
	let plan = $derived(classOf(course.learner));
	let homeLink = $derived(plan && linkForHome(plan));
	let isSending = $state(false);
	let failure = $state<RequestFailure | undefined>();
	let status = $derived.by(() => {
		if (!t) return '';
		if (isSending) return live ? t.sending : t.preparing;
		if (failure) return failure === 'changed' ? t.changed : failure === 'large' ? t.large : t.failed;
		const unsent = unsentSteps(app);
		const last = lastHandIn(app);
		if (unsent > 0) return t.unsent(unsent);
		if (!last || last.to !== live?.class) return '';
		if (!live) return t.saved;
		return (last.at > assignment!.due ? t.arrivedLate : t.arrived)(dueText(last.at, settings.language));
	});

	async function handIn(): Promise<void> {
		if (notices.note?.title === t?.reminder) notices.note = undefined;
		if (isSending || !(await mayHandIn(app, 'handIn'))) return;
		isSending = true;
		if (live) {
			const result = await sendProgress(app);
			failure = result === 'cancelled' ? undefined : result;
		} else await saveProgress(app);
		isSending = false;
	}

	function again(id: string): void {
		// Close a shared session first, because work in shared sessions isn't recorded.
		if (saving.lessonAutosaver?.isShared) lessonNav.lesson = undefined;
		void lessons.startOver(id);
	}
</script>

{#if t && assignment && rows.length > 0}
	<section aria-labelledby="assignment" class={{ brief: isBrief }}>
		<div class="line">
			<h2 id="assignment">{assignment.title || t.title}</h2>
			<strong>{t.total(totalOf(rows), rows.length * LESSON_POINTS)}</strong>
		</div>
		<p>{(classNow() > assignment.due ? t.wasDue : t.due)(dueText(assignment.due, settings.language))}</p>
		{#if !isBrief}
			<ul>
				{#each rows as { id, title, recorded, of, assisted, hasGaps, points } (id)}
					<li class="line">
						<a class="jump" href={writeRoute({ page: 'lesson', lesson: id, step: '' })}><strong>{title}</strong></a>
						<span>{t.points(points)} · {t.recorded(recorded.length, of, assisted.length)}</span>
						{#if hasGaps}<button class="button small" aria-label={t.againIn(title)} onclick={() => again(id)}>
								{t.again}
							</button>{/if}
					</li>
				{/each}
			</ul>
			{#if rows.some(({ hasGaps }) => hasGaps)}<p>{t.gaps}</p>{/if}
		{/if}
		<div class="line send">
			<button class={['button primary', { small: isBrief }]} aria-disabled={isSending} onclick={() => void handIn()}>
				<Icon name={live ? 'flag' : 'save'} />{t.save}
			</button>
			{#if failure}<button class={['button', { small: isBrief }]} onclick={() => void saveProgress(app)}>
					{t.instead}
				</button>{/if}
			<p role="status">{status}</p>
		</div>
		{#if !isBrief}<p>{live ? t.sends : t.contains}</p>{/if}
		{#if live && !isBrief}
			<div class="home">
				<p>{homeLink ? t.fromHome(course.learner!.name) : t.onlyHere}</p>
				{#if homeLink}<ClassLink link={homeLink} label={t.homeLink} />{/if}
			</div>
		{/if}
	</section>
{/if}

<style>
	section {
		display: grid;
		justify-items: start;
		gap: 0.5rem;
		margin-bottom: 1.5rem;
		padding: 1rem 1.25rem;
		border: 1px solid var(--line-2);
		border-radius: 8px;
		background: var(--panel);
		color: var(--ink);
		overflow-wrap: anywhere;
	}

	h2 {
		font-size: 1.0625rem;
		font-weight: 650;
		line-height: 1.35;
	}

	p,
	span {
		color: var(--ink-2);
	}

	ul {
		display: grid;
		gap: 0.25rem;
	}

	.line {
		display: flex;
		flex-wrap: wrap;
		align-items: baseline;
		gap: 0.125rem 0.75rem;
	}

	strong {
		font-weight: 600;
	}

	.send {
		align-items: center;
		justify-self: stretch;
	}

	.send p {
		flex: 1 1 11rem;
		color: var(--ink);
	}

	.home {
		display: grid;
		grid-template-columns: minmax(0, 1fr);
		justify-self: stretch;
		gap: 0.5rem;
		padding-top: 0.5rem;
		border-top: 1px solid var(--line);
	}

	.brief {
		flex: none;
		gap: 0.25rem;
		margin: 0;
		padding-block: 0.625rem;
		border-width: 1px 0 0;
		border-color: var(--line);
		border-radius: 0;
		font-size: 0.8125rem;
	}

	:global(.scroll) .brief {
		margin-top: 1rem;
		padding-inline: 0;
	}

	.brief h2 {
		font-size: 0.875rem;
	}
</style>
