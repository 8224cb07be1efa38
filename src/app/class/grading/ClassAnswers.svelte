<!--
	@component Shows how the class answered a lesson's predictions and quizzes. Correct answers and names are hidden
	until the teacher reveals them.
-->
<script lang="ts">
	import { lessons as entries } from '../../catalog/site-index.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { talliesOf } from '../../../classroom/table/answers.ts';
	import type { Report } from '../../../classroom/uploads/report.ts';
	import type { ClassLesson } from '../../../classroom/table/standing.ts';
	import { useTexts } from '../texts.ts';
	import { shownOrder } from '../../../core/lesson/questions/shown-order.ts';

	let { reports, lessons }: { reports: readonly Report[]; lessons: readonly ClassLesson[] } = $props();
	const settings = useSettings();
	const texts = useTexts();
	let t = $derived(texts().answers);
	let answered = $derived(
		lessons.filter(({ id }) =>
			reports.some(({ lessons }) => Object.keys({ ...lessons[id]?.answers, ...lessons[id]?.first }).length > 0)
		)
	);
	let chosen = $state('');
	const countIn = ({ id }: ClassLesson): number => reports.filter(({ at }) => at?.lesson === id).length;
	/** ID of the selected lesson. Defaults to the lesson that most learners have open. */
	let id = $derived(
		(answered.find(({ id }) => id === chosen) ?? answered.toSorted((a, b) => countIn(b) - countIn(a))[0])?.id
	);
	let loading = $derived(entries.find((entry) => entry.id === id)?.load(settings.lessonLanguage));
	/** ID of the lesson whose correct answers are revealed. */
	let revealed = $state<string | undefined>();
	let hasRight = $derived(revealed === id);
	let hasNames = $state(false);
</script>

{#if loading}
	<section id="answers" aria-labelledby="answers-title">
		<div class="head">
			<h2 id="answers-title">{t.title}</h2>
			<select aria-label={t.lesson} value={id} onchange={({ currentTarget }) => (chosen = currentTarget.value)}>
				{#each answered as { id, title } (id)}<option value={id}>{title}</option>{/each}
			</select>
			<label>
				<input
					type="checkbox"
					onchange={({ currentTarget }) => (revealed = currentTarget.checked ? id : undefined)}
					checked={hasRight}
				/>{t.showRight}
			</label>
			<label>
				<input
					type="checkbox"
					onchange={({ currentTarget }) => (hasNames = currentTarget.checked)}
					checked={hasNames}
				/>{t.showNames}
			</label>
		</div>
		{#await loading then lesson}
			<div class="questions">
				{#each talliesOf(lesson, reports) as { key, type, step, ask, choices, order, answered, skipped } (key)}
					<article>
						<small>{t[type](step + 1)} · {t.count(answered, skipped)}</small>
						<h3 lang={lesson.language}>{@html ask}</h3>
						<ul>
							{#each shownOrder({ choices, order }, lesson, key) as index (index)}
								{const { html, right, names } = $derived(choices[index]!)}
								<li>
									<p>
										<span lang={lesson.language}>{@html html}</span>
										{#if right && hasRight}<strong><Icon name="check" size={14} />{t.right}</strong>{/if}
									</p>
									<span class="bar" aria-hidden="true">
										<span style:width="{(100 * names.length) / Math.max(1, answered)}%"></span>
									</span>
									<b>{names.length}</b>
									{#if hasNames && names.length > 0}<small>{t.names(names.toSorted())}</small>{/if}
								</li>
							{/each}
						</ul>
					</article>
				{/each}
			</div>
		{:catch}
			<p>{texts().lead.failed}</p>
		{/await}
	</section>
{/if}

<style>
	section {
		margin: 1.5rem 0;
	}

	.head {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.25rem 1rem;
		margin-bottom: 0.75rem;
	}

	h2 {
		font-size: 1.0625rem;
		font-weight: 650;
	}

	label {
		display: flex;
		align-items: center;
		gap: 0.375rem;
		min-height: var(--hit);
		accent-color: var(--solid);
	}

	.questions {
		display: grid;
		grid-template-columns: repeat(auto-fill, minmax(min(28rem, 100%), 1fr));
		gap: 0.75rem;
	}

	article {
		padding: 0.75rem 1rem;
		border: 1px solid var(--line-2);
		border-radius: 8px;
		background: var(--panel);
		overflow-wrap: anywhere;
	}

	h3 {
		margin: 0.125rem 0 0;
		font-size: 0.875rem;
		font-weight: 600;
	}

	li {
		display: grid;
		grid-template-columns: minmax(0, 1fr) 25% 1.75rem;
		align-items: center;
		gap: 0 0.5rem;
		margin-top: 0.5rem;
	}

	small {
		grid-column: 1 / -1;
		color: var(--ink-2);
		font-size: 0.75rem;
	}

	strong {
		display: flex;
		align-items: center;
		gap: 0.25rem;
		font-weight: 600;
	}

	b {
		font-weight: 600;
		text-align: right;
	}

	.bar {
		height: 0.875rem;
		border: 1px solid var(--outline);
	}

	.bar span {
		display: block;
		height: 100%;
		background: var(--d1);
	}
</style>
