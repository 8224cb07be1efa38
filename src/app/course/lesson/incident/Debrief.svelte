<!--
	@component An incident's debrief. It shows the cause, the learner's commands, a solution, and the effect on simulated
	visitors. Until the incident ends, it shows a placeholder.
-->
<script lang="ts">
	import { untrack } from 'svelte';
	import { inLanguage } from '../../../../core/locale/languages.ts';
	import { mistakeOf } from '../../../../core/lesson/incident/mistake.ts';
	import { solutionOf } from '../../../../core/lesson/lesson-types.ts';
	import type { Input } from '../../../../core/world/recording.ts';
	import { lessons } from '../../../catalog/site-index.ts';
	import { errorsPage } from '../../../catalog/errors/addresses.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import { isEmbedded } from '../../../routing/address.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import { formatClock } from '../../../ui/widgets/clock.ts';
	import Prose from '../Prose.svelte';
	import { actionRowsOf, learnerActionRows, problemAt, visitorsOf } from './debrief-data.ts';
	import { tryAnother } from './actions.ts';
	import ActionList from './ActionList.svelte';
	import Diagnosis from './Diagnosis.svelte';
	import { incidentTexts } from './texts.ts';
	import TimelineKey from './TimelineKey.svelte';

	let { session }: { session: Session } = $props();
	const app = useApp();
	const { settings, lessonNav, workspace } = app;
	let t = $derived(incidentTexts(settings));
	let lesson = $derived(lessonNav.lesson!);
	let cause = $derived(lesson.incident!.causes[0]!);
	let named = $derived(lesson.incident!.diagnoses?.[Number(session.notes.diagnosis[lesson.steps[0]!.id])]);
	let mistake = $derived(mistakeOf(lesson));
	let causeAt = $derived(session.facts.presentLesson?.moments?.cause ?? 0);
	let openedAt = $derived.by(() => {
		const { fixed = Infinity, debrief = Infinity } = session.facts.presentLesson?.moments ?? {};
		return fixed === Infinity ? debrief : fixed;
	});
	let inputs = $state.raw<readonly Input[]>([]);
	$effect(() => {
		if (openedAt < Infinity) void untrack(() => session.recording()).then((recording) => (inputs = recording.inputs));
	});
	// The learner's commands and edits up to the time when the debrief opened.
	let own = $derived(learnerActionRows(session.facts.present.cluster, inputs, session.arrival, openedAt));
	let visitors = $derived(visitorsOf(session.facts.presentWith('traffic').cluster));
	let route = $derived(actionRowsOf(solutionOf(lesson.steps[0]!), lesson));
	let taught = $derived(lessons.find(({ id }) => id === cause.lesson.split('/')[0]));

	function rewind(to: number): void {
		workspace.setOpen('timeline', true);
		workspace.showDiagram(cause.step.view);
		void session.time.seek(to);
	}

	/**
	 * True if the debrief was hidden earlier. It only takes focus when it's revealed, not when a finished incident is
	 * reopened.
	 */
	let wasHidden = false;
	$effect(() => void (wasHidden ||= session.phase === 'live' && session.isCauseHidden));
	function appear(heading: HTMLElement): void {
		if (wasHidden) {
			heading.focus({ preventScroll: true });
			// The debrief and its diagram need the editor's room.
			untrack(() => session.files.isOpen && session.files.hide());
		}
		requestAnimationFrame(() => {
			const scroller = heading.closest('.scroll');
			scroller?.scrollBy(0, heading.getBoundingClientRect().top - scroller.getBoundingClientRect().top - 16);
		});
	}
</script>

{#if session.isUnsolved || session.phase !== 'live'}
	<p class="veil">{t.veil}</p>
{:else if session.isCauseHidden}
	<Diagnosis {session} {lesson} />
{:else}
	<section aria-labelledby="debrief">
		<h2 id="debrief" tabindex="-1" {@attach appear}>
			<small>{t.debrief} · {lesson.incident!.written!.title}</small>
			<span lang={lesson.language}>{cause.step.title}</span>
		</h2>
		{#if named?.id === cause.step.id}<p class="named right"><Icon name="check" size={14} /> {t.diagnosis.right}</p>
		{:else if named}<p class="named">{@html t.diagnosis.other(named.html)}</p>{/if}
		{#each cause.step.blocks as block, i (i)}
			{#if block.type === 'html'}<div lang={lesson.language}><Prose html={block.html} /></div>
			{:else if block.type === 'output'}<pre>{block.text}</pre>{/if}
		{/each}
		{#if mistake?.type === 'line'}
			<p>{t.mistakeIn(mistake.path, mistake.machine)}</p>
			<ActionList rows={[{ machine: '', line: mistake.text }]} />
		{:else if mistake}
			<p>{t.mistake}</p>
			<ActionList rows={actionRowsOf([mistake], lesson)} />
		{/if}
		{#if !cause.isStaged}
			<p>{mistake ? t.trigger : t.cause}</p>
			<ActionList rows={actionRowsOf(cause.history.slice(cause.turn), lesson)} />
		{/if}
		<p class="rewinds">
			<button class="button small" onclick={() => rewind(causeAt)}>
				<Icon name="step-back" size={14} />{t.rewind}
			</button>
			<button
				class="button small"
				onclick={() => rewind(problemAt(session.facts.past.events, session.arrival, openedAt))}
			>
				{t.showProblem}
			</button>
		</p>
		{#if workspace.isOpen('timeline')}<TimelineKey />{/if}

		<div class="routes" role="group" aria-label={t.commands}>
			<h3>{t.yours(own.length)}</h3>
			{#if own.length > 0}<ActionList rows={own} />{:else}<p>{t.none}</p>{/if}
			<h3>{t.route(route.length)}</h3>
			<ActionList rows={route} />
		</div>

		{#if visitors.length > 0}<h3>{t.visitors}</h3>{/if}
		{#each visitors as { site, failed, total, lastFailure } (site)}
			<p>
				{failed === 0 ? t.allServed(site, total) : t.someFailed(site, failed, total)}
				{lastFailure === undefined ? '' : t.lastFailure(formatClock(lastFailure))}
			</p>
		{/each}

		{#if taught && !isEmbedded}
			<p>{t.learn} <a href="#/lesson/{cause.lesson}">{inLanguage(taught.title, settings.lessonLanguage)}</a></p>
		{/if}
		{#if cause.error && !isEmbedded}
			<p><a href="{errorsPage(settings.language)}#{cause.error}" target="_blank" rel="noopener">{t.errorEntry}</a></p>
		{/if}
		{#if app.course.canVary(lesson.id) && !lessonNav.isPractice}
			<p>
				<button class="button small" onclick={() => void tryAnother(app)}>
					<Icon name="again" size={14} />{t.another}
				</button>
			</p>
		{/if}
	</section>
{/if}

<style>
	.veil {
		margin-top: 0.75rem;
		color: var(--ink-2);
	}

	.named {
		color: var(--ink-2);
	}

	.right {
		display: flex;
		align-items: center;
		gap: 0.375rem;
		color: var(--ok-ink);
		font-weight: 600;
	}

	.rewinds {
		display: flex;
		flex-wrap: wrap;
		gap: 0.5rem;
	}

	section {
		container-type: inline-size;
		display: grid;
		grid-template-columns: minmax(0, 1fr);
		gap: 0.625rem;
		margin-top: 1rem;
		padding-top: 1rem;
		border-top: 1px solid var(--line);
	}

	h2 {
		font-size: 1.125rem;
		font-weight: 650;
		line-height: 1.3;
	}

	small {
		display: block;
		margin-bottom: 0.25rem;
		color: var(--ink-2);
		font-size: 0.8125rem;
		font-weight: 400;
	}

	h3 {
		margin: 0.375rem 0 0;
		font-size: 0.875rem;
		font-weight: 600;
	}

	pre {
		font: 400 0.75rem/1.4 var(--mono);
		overflow-wrap: anywhere;
		white-space: pre-wrap;
	}

	.routes {
		display: grid;
		grid-template-columns: minmax(0, 1fr);
		gap: 0.375rem 0.5rem;
	}

	@container (width > 30rem) {
		.routes {
			grid-auto-flow: column;
			grid-template: auto 1fr / repeat(2, minmax(0, 1fr));
		}
	}

	a {
		text-decoration: underline;
	}
</style>
