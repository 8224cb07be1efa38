<!-- @component One step of the lesson: progress cells, prose, commands, predictions, goals, hints; Back and Next at the foot. -->
<script lang="ts">
	import { tick, untrack } from 'svelte';
	import { checksOf, type Step, type Term } from '../../core/lesson/lesson-types.ts';
	import Cell from '../icons/Cell.svelte';
	import Icon from '../icons/Icon.svelte';
	import { LESSON_EXTRAS } from './parts.ts';
	import type { Session } from '../session/session.svelte.ts';
	import { useApp } from '../state/app-state.svelte.ts';
	import FaultCommand from './FaultCommand.svelte';
	import Goal from './Goal.svelte';
	import Hints from './Hints.svelte';
	import LessonFoot from './LessonFoot.svelte';
	import Prose from './Prose.svelte';
	import StepBlocks from './StepBlocks.svelte';
	import StepProgress from './StepProgress.svelte';
	import { answerDueAt } from './answer-due.ts';
	import { closingOf } from '../course/closing.ts';
	import { openBlocks } from '../course/open-blocks.ts';
	import { thingsOfMark } from '../session/pointing.ts';
	import { reasonFor } from './reason.ts';

	let { session }: { session: Session } = $props();
	const { settings, workspace, walk, saving, lessons } = useApp();
	let t = $derived(settings.t.step);
	let lesson = $derived(walk.lesson!);
	let step = $derived<Step>(lesson.steps[walk.step] ?? lesson.steps[0]!);
	let progress = $derived(session.facts.lessonState?.steps[walk.step]);
	let next = $derived(lesson.steps[walk.step + 1]);
	let done = $derived(progress?.done ?? false);
	let isRunning = $derived.by(() => {
		void session.facts.version;
		return session.facts.cluster.commands.some(({ code }) => code === undefined);
	});
	let dueAt = $derived(progress ? answerDueAt(step, progress, session.notes.answers, isRunning) : 0);
	/** The learner has seen how the step ends. */
	let over = $derived(done && (dueAt === 0 || session.now >= dueAt));
	let checks = $derived(checksOf(step));
	let closing = $derived(closingOf(step));
	/** Nothing is held back from somebody who has reached the goals already. */
	let open = $derived(openBlocks(step, session.notes.answers, done));
	let asked = $derived(open.length < step.blocks.length);
	let openGoals = $derived(open.filter(({ type }) => type === 'check').length);
	let hints = $derived(step.blocks.flatMap((block) => (block.type === 'hint' ? [block.html] : [])));
	/** The step's own commands are no secret: they stand in the prose. */
	let solution = $derived(
		(step.ownSolution || step.challenge) && !settings.isPresenting ? step.solutions[0] : undefined
	);
	let hintsShown = $derived(session.notes.hints[step.id] ?? 0);
	let linesShown = $derived(settings.isPresenting ? 0 : (session.notes.lines[step.id] ?? 0));
	let moreHints = $derived(!asked && hintsShown < hints.length);

	/** Commands count from when the step was entered first in this world. */
	let since = $derived.by(() => {
		void session.facts.version;
		return (
			session.facts.timeline.moments.find(({ kind, text }) => kind === 'step' && text === String(walk.step + 1))?.t ??
			Infinity
		);
	});
	// Once something ran on the machine, nothing typed waits there any more.
	let typedAt = 0;
	$effect(() => {
		void session.facts.version;
		const typed = session.notes.typed;
		if (!typed) {
			typedAt = session.facts.cluster.commands.length;
			return;
		}
		if (session.facts.cluster.commands.slice(typedAt).some(({ machine }) => machine === typed.machine))
			session.notes.typed = undefined;
	});

	let scroller: HTMLElement;
	let heading: HTMLElement;

	async function turn(index: number, byNext = false): Promise<void> {
		lessons.resumeAt = undefined;
		await walk.walkTo(index);
		await tick();
		if (byNext) heading.focus({ preventScroll: true });
	}

	/** Every step begins at its top; after a reload, or a look elsewhere, it's where the learner left it. */
	let shown = '';
	$effect(() => {
		const here = `${lesson.id}/${step.id}`;
		if (shown !== '' && shown !== here) {
			restoring = undefined;
			session.notes.scroll = 0;
			// Scrolling lays out the new step, which the next frame does anyway.
			requestAnimationFrame(() => scroller?.scrollTo(0, 0));
		} else if (session.phase === 'live' && shown === '' && session.notes.scroll > 0) {
			void tick().then(() => restoreScroll(session.notes.scroll, RESTORING_MS / RESTORE_EVERY_MS));
		}
		if (session.phase === 'live') shown = here;
	});
	/** Goals, answers and fonts arrive after the machines, and the step is shorter without them. So it's tried for a while. */
	const RESTORING_MS = 5000;
	const RESTORE_EVERY_MS = 100;
	/** How far it could be scrolled so far. */
	let restoring: number | undefined;
	function restoreScroll(wanted: number, tries: number): void {
		scroller.scrollTop = wanted;
		restoring = scroller.scrollTop < wanted - 1 && tries > 0 ? scroller.scrollTop : undefined;
		if (restoring !== undefined)
			setTimeout(() => restoring !== undefined && restoreScroll(wanted, tries - 1), RESTORE_EVERY_MS);
	}
	function scrolled(): void {
		if (shown === '' || session.phase !== 'live') return;
		if (restoring !== undefined && Math.abs(scroller.scrollTop - restoring) < 1) return;
		// The learner scrolls.
		restoring = undefined;
		session.notes.scroll = scroller.scrollTop;
	}

	/** Something the learner broke in this step, whose repair is further down than the open question. */
	let repairs = $derived.by(() => {
		void session.facts.version;
		const extras = asked ? LESSON_EXTRAS.now : undefined;
		if (!extras) return [];
		const faults = session.facts.timeline.moments.filter(({ kind, t }) => kind === 'fault' && t >= since);
		return extras
			.missingRepairs(
				step,
				faults.map(({ text }) => text)
			)
			.filter((text) => !open.some((block) => block.type === 'fault' && block.text === text));
	});
	let isSkipped = $derived(session.notes.skipped[step.id] ?? false);

	$effect(() => {
		workspace.onHint = () => void hintPressed();
		return () => (workspace.onHint = undefined);
	});

	function nextHint(): void {
		// The solution is never opened by this: it is asked for where it is said what it costs.
		if (moreHints) session.notes.hints[step.id] = hintsShown + 1;
	}

	async function hintPressed(): Promise<void> {
		nextHint();
		await tick();
		scroller.querySelector('.hints')?.scrollIntoView({ block: 'nearest' });
	}

	// What was reached, answered or shown is kept; opening a lesson alone keeps nothing.
	let reached = $derived(done && checks.length > 0 && session.phase === 'live' && !session.playback.status.replaying);
	$effect(() => {
		if (reached || Object.keys(session.notes.answers).length > 0 || linesShown > 0)
			untrack(() => saving.keepProgress());
	});

	let term = $state.raw<{ term: Term; anchor: HTMLElement } | undefined>();
	let glossaryOpen = $state(false);

	/** Words and "Show me" stand in HTML that was made from the lesson's text. */
	function pressed(event: MouseEvent): void {
		const button = (event.target as Element).closest<HTMLElement>('[data-term], [data-points-at]');
		if (!button) return;
		const found = lesson.terms.find(({ id }) => id === button.dataset['term']);
		if (found) term = term?.anchor === button ? undefined : { term: found, anchor: button };
		else if (button.dataset['pointsAt']) showMark(button.dataset['pointsAt']);
	}

	/** Brings the diagram into view and rings the marks for a while. */
	function showMark(mark: string): void {
		const { diagram, things } = thingsOfMark(mark, session.facts.cluster);
		if (diagram) workspace.focus = diagram;
		if (workspace.enlarged === 'terminal') workspace.enlarged = undefined;
		workspace.lessonAside = false;
		if (settings.layout === 'phone' || settings.layout === 'sheet') workspace.area = 'diagram';
		session.selection.pointFor(things);
		spoken = things.length > 0 ? '' : settings.t.hint.nothingThere;
		nothingThere = things.length === 0;
	}

	let nothingThere = $state(false);
	$effect(() => {
		void [walk.step, session.facts.version];
		nothingThere = false;
	});

	let spoken = $state('');
	let heard = new Set<string>();
	// What was said about one lesson isn't about the next, nor in its language.
	$effect(() => {
		void [lesson.id, lesson.language];
		spoken = '';
	});
	$effect(() => {
		progress?.checks.forEach((check, i) => {
			const key = `${step.id}/${i}/${check.at}`;
			if (!check.passed || heard.has(key)) return;
			heard.add(key);
			spoken = settings.t.live.goal((checks[i]?.goal ?? '').replace(/<[^>]+>/g, ''));
		});
	});
</script>

<section class="lesson" id="lesson" aria-label={settings.t.pane.lesson} tabindex="-1">
	<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
	<div class="scroll" bind:this={scroller} onclick={pressed} onscroll={scrolled}>
		<StepProgress {session} {lesson} onturn={(index) => void turn(index)} />
		{#if lesson.language !== settings.language}<p class="note">
				<Icon name="question" size={18} />{t.notTranslated}
			</p>{/if}
		{#if step.challenge}<p class="challenge"><Cell state="challenge" size={16} />{t.challenge}</p>{/if}
		<h1 bind:this={heading} tabindex="-1">{step.title}</h1>
		{#if isSkipped}<p class="note"><Icon name="chevron-right" size={18} />{t.skipped}</p>{/if}
		<article lang={lesson.language}>
			<StepBlocks {session} {step} intro={walk.step === 0 ? lesson.intro : ''} {since} {open} without={closing} />
			{#each repairs as text (text)}<FaultCommand {session} {text} done={undefined} />{/each}
		</article>
		{#if openGoals > 0}
			<ul class="goals" aria-label={settings.t.goals.title}>
				{#each checks.slice(0, openGoals) as check, i (`${step.id}/${i}`)}
					<Goal
						goal={check.goal}
						check={progress?.checks[i]}
						say={reasonFor(session, lesson, walk.step, i)}
						tried={progress?.tried ?? false}
					/>
				{/each}
			</ul>
		{/if}
		{#if over && checks.length > 0}
			<p class="reached">{next ? settings.t.goals.stepDone : settings.t.goals.lessonDone}</p>
			<div class="closing" lang={lesson.language}>
				{#each closing as { html }, i (i)}<Prose {html} />{/each}
			</div>
		{/if}
		<div class="hints">
			{#if !asked}
				<Hints
					{session}
					step={step.id}
					{hints}
					{solution}
					{since}
					shown={hintsShown}
					lines={linesShown}
					onmore={nextHint}
					online={() => (session.notes.lines[step.id] = linesShown + 1)}
				/>
			{/if}
			{#if nothingThere}<p class="nothing">{settings.t.hint.nothingThere}</p>{/if}
		</div>
	</div>
	<LessonFoot
		done={over}
		{moreHints}
		onturn={(index, byNext) => void turn(index, byNext)}
		onhint={() => void hintPressed()}
	/>
	<p class="visually-hidden" aria-live="polite">{spoken}</p>
</section>

{#if term}
	{@const extras = LESSON_EXTRAS.now}
	{#if extras}
		<extras.TermPopover
			term={term.term}
			anchor={term.anchor}
			onall={() => {
				term = undefined;
				glossaryOpen = true;
			}}
			onclose={() => (term = undefined)}
		/>
	{/if}
{/if}
{#if glossaryOpen}
	{@const extras = LESSON_EXTRAS.now}
	{#if extras}<extras.Glossary terms={lesson.terms} onclose={() => (glossaryOpen = false)} />{/if}
{/if}

<style>
	.lesson {
		display: flex;
		flex-direction: column;
		min-width: 0;
		min-height: 0;
		background: var(--panel);
	}

	.scroll {
		/* Hidden words in it must not stretch the page. */
		position: relative;
		flex: 1;
		min-height: 0;
		padding: 1.25rem 1.625rem 2rem;
		overflow-y: auto;
		overflow-wrap: break-word;
	}

	.nothing {
		padding-top: 0.5rem;
		color: var(--ink-2);
	}

	.challenge {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		margin-bottom: 0.25rem;
		color: var(--ink-2);
		font-weight: 600;
	}

	h1 {
		margin-bottom: 0.75rem;
		font-size: 1.3125rem;
		font-weight: 650;
		line-height: 1.25;
		letter-spacing: -0.015em;
	}

	article {
		display: grid;
		gap: 0.75rem;
		grid-template-columns: minmax(0, 1fr);
	}

	.goals {
		display: grid;
		gap: 0.5rem;
		margin-top: 1.25rem;
		padding-top: 1rem;
		border-top: 1px solid var(--line);
	}

	.reached {
		margin-top: 0.75rem;
		color: var(--ok-ink);
		font-size: 0.875rem;
		font-weight: 600;
	}

	.closing {
		display: grid;
		gap: 0.75rem;
		margin-top: 0.75rem;
	}

	.closing:empty {
		display: none;
	}

	.hints {
		margin-top: 1rem;
	}

	@media (max-width: 639.98px) {
		.scroll {
			padding: 1rem 1.125rem 1.5rem;
		}

		h1 {
			font-size: 1.375rem;
		}
	}
</style>
