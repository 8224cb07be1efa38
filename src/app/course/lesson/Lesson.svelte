<!--
	@component The lesson pane. It shows the current step's text, commands, questions and hints, followed by its goals
	and navigation buttons.
-->
<script lang="ts">
	import { tick, untrack, type Snippet } from 'svelte';
	import { nameOf, textAttributes } from '../../../core/locale/language-tags.ts';
	import { checksOf, solutionOf, type Block } from '../../../core/lesson/lesson-types.ts';
	import { canCompare } from '../../../core/lesson/compare/can-compare.ts';
	import { isCopy } from '../../../core/lesson/guide/copy-names.ts';
	import { isFileInput } from '../../../core/world/file-inputs.ts';
	import ProgressCell from '../../ui/icons/ProgressCell.svelte';
	import Icon from '../../ui/icons/Icon.svelte';
	import { resolveMarkLink } from '../../simulation/session/highlights.ts';
	import { comparisonKey } from '../../simulation/session/notes.svelte.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { isSingleFile } from '../../routing/remote-lesson.ts';
	import { closingOf } from '../../catalog/closing.ts';
	import { lazyModulesFor } from './blocks.ts';
	import type { EmbedFrame } from './embed-frame.ts';
	import { allowsNextCard, isObstacle } from '../../../core/lesson/guide/finding.ts';
	import Goals from './goals/Goals.svelte';
	import LessonFoot from './navigation/LessonFoot.svelte';
	import { COMPARISON, ENDING, INCIDENT, KEPT_FILES, LESSON_EXTRAS } from './lazy.ts';
	import { highlightFromText } from './highlight-from-text.ts';
	import { useNarrow } from './narrow.ts';
	import Prose from './Prose.svelte';
	import { bringIntoView, clippedQuestion, isBelow, nextAction, showNew } from './scrolling.ts';
	import LiveRegion from './LiveRegion.svelte';
	import StepBlocks from './StepBlocks.svelte';
	import StepProgress from './navigation/StepProgress.svelte';
	import StepStatus from './navigation/StepStatus.svelte';
	import StepScroller from './StepScroller.svelte';
	import Terms from './glossary/Terms.svelte';
	import { Announcer } from './announcer.svelte.ts';

	let { session, frame }: { session: Session; frame?: EmbedFrame } = $props();
	const { settings, workspace, lessonNav, saving, lessons, course, views } = useApp();
	const { guide } = lessonNav;
	const narrow = useNarrow();
	const announcer = new Announcer();
	let t = $derived(settings.t.step);
	let lesson = $derived(lessonNav.lesson!);
	let step = $derived(guide.step);
	let incident = $derived(lesson.incident && INCIDENT.current);
	let classwork = $derived(
		!frame &&
			!lessonNav.isPractice &&
			lessonNav.isSimulated &&
			course.seedOf(lesson.id) !== undefined &&
			views.classwork.current
	);
	let ending = $derived((lessonNav.isPractice || (!lesson.incident && lessonNav.isAtLastStep)) && ENDING.current);
	/** The blocks that the ending shows instead. Practice leaves out the closing text, which leads to the next lesson. */
	let closingBlocks = $derived<readonly Block[]>([
		...(ending ? ending.closingBlocksOf(step) : []),
		...(lessonNav.isPractice ? closingOf(step) : [])
	]);
	let isAtEnd = $derived(
		incident ? session.phase === 'live' && !session.isCauseHidden : lessonNav.isAtLastStep && guide.isDone
	);
	/** The side trip that Next would pass over. */
	let sideTrip = $derived(
		lessonNav.isPractice || lessonNav.route.includes(lessonNav.step + 1) ? undefined : lesson.steps[lessonNav.step + 1]
	);
	let savedInputs = $derived(session.files.inputsAtLastSave);
	let keptFiles = $derived(savedInputs.some((input) => isFileInput(input) && isCopy(input)) && KEPT_FILES.current);
	// `pane` and `heading` become null on unmount, which can happen during any `await`.
	let pane: HTMLElement | null;
	let heading: HTMLElement | null;
	let terms: Terms;

	/** Below this pane height in pixels, the goal list is collapsed to leave space for the text. */
	const COMPACT_BELOW = 560;
	let size = $state.raw<DOMRectReadOnly | undefined>();
	let isLow = $derived(narrow !== undefined || (size !== undefined && size.height < COMPACT_BELOW * settings.scale));
	let isCompact = $derived(settings.layout === 'phone' || isLow);

	async function goToStep(index: number, takesFocus = false, isOfferDeclined = false): Promise<void> {
		lessons.resumeAt = undefined;
		await lessonNav.goToStep(index, isOfferDeclined);
		await tick();
		if (takesFocus) heading?.focus({ preventScroll: true });
	}

	// Preload the components of all blocks in the step, so that hidden blocks appear without delay.
	$effect(() => {
		for (const part of lazyModulesFor([step], lesson.language)) void part.current;
	});

	let hints = $derived(step.blocks.flatMap((block) => (block.type === 'hint' ? [block.html] : [])));
	let hintsShown = $derived(guide.isAsked ? 0 : (session.notes.hints[step.id] ?? 0));
	let linesShown = $derived(settings.isPresenting ? 0 : (session.notes.lines[step.id] ?? 0));
	let hasSolution = $derived(!settings.isPresenting && solutionOf(step).length > 0);

	/** Reveals the next hint or solution line, if there is one, and scrolls it into view. */
	async function revealNext(what: 'hints' | 'lines', most: number): Promise<void> {
		const { id } = step;
		const lessonId = lesson.id;
		if (what === 'lines' && linesShown === 0 && !(await lessons.maySee(lessonId, id))) return;
		const extras = await LESSON_EXTRAS.request().catch(() => undefined);
		if (what === 'hints' && !frame) extras?.recordHint(lessonId, id);
		if (narrow) workspace.showLesson();
		session.notes[what][id] = Math.min(most, (session.notes[what][id] ?? 0) + 1);
		await tick();
		if (!pane) return;
		const last = [...pane.querySelectorAll(what === 'hints' ? '.ladder > .hint' : '.solution > .line')].at(-1);
		if (!last) return;
		bringIntoView(last);
		bringIntoView(last.parentElement!.lastElementChild!);
		announcer.announceElement(last);
	}
	// Reveals the next hint. It never reveals the solution, which is only offered next to a warning about its cost.
	const nextHint = (): void => void (guide.isAsked || hints.length === 0 || revealNext('hints', hints.length));
	const nextLine = (): void => void revealNext('lines', solutionOf(step).filter(({ type }) => type !== 'wait').length);

	$effect(() => {
		workspace.onHint = nextHint;
		return () => (workspace.onHint = undefined);
	});

	let hasComparison = $derived(lessonNav.isSimulated && !settings.isPresenting && canCompare(lesson, step));
	/** The list would give an open prediction away, and has nothing to explain in a complete step. */
	let mayCompare = $derived(hasComparison && !guide.isAsked && !guide.canLeave);
	let comparison = $derived(mayCompare && !!session.notes.hints[comparisonKey(step.id)] && COMPARISON.current);
	/** The step whose comparison the learner has just asked for, until it has been scrolled into view. */
	let comparisonAskedIn = $state<string>();

	async function openComparison(): Promise<void> {
		const { id } = step;
		const lessonId = lesson.id;
		if (narrow) workspace.showLesson();
		session.notes.hints[comparisonKey(id)] = 1;
		session.notes.onChange();
		comparisonAskedIn = id;
		const extras = await LESSON_EXTRAS.request().catch(() => undefined);
		if (!frame) extras?.recordHint(lessonId, id);
	}

	$effect(() => {
		workspace.onCompare = mayCompare ? () => void openComparison() : undefined;
		return () => (workspace.onCompare = undefined);
	});

	// True once the step's goals are reached, which triggers saving progress. Merely opening a lesson saves nothing.
	let reached = $derived(
		guide.isDone && checksOf(step).length > 0 && session.phase === 'live' && !session.playback.status.replaying
	);
	$effect(() => {
		if (reached || Object.keys(session.notes.answers).length > 0 || session.notes.isAssisted(step.id))
			untrack(() => saving.saveProgress());
	});

	// The ending must not stay hidden behind the terminal in which the learner has earned it.
	let isEnded = $derived(isAtEnd && (incident ? true : guide.isOver));
	$effect(() => {
		if (narrow && isEnded) workspace.showLesson();
	});

	// Number of finished commands. When it changes, a partly visible question is scrolled into view, but never past a
	// command that comes first.
	let ended = $derived([...guide.runs.values()].filter(({ code }) => code !== undefined).length);
	$effect(() => {
		void size?.height;
		const question =
			pane && ended > 0 && announcer.isEnabled ? clippedQuestion(pane.querySelector('.scroll')!) : undefined;
		if (question && !untrack(() => guide.nextAction && !guide.isAsked)) showNew(question);
	});

	// In a low pane, scroll to the next action after each command, unless its result is in the text.
	$effect(() => {
		if (!pane || narrow || guide.lastAction < 0 || !announcer.isEnabled || !untrack(() => isCompact)) return;
		const next = nextAction(pane);
		if (!next || !isBelow(next, pane.querySelector('.scroll')!)) return;
		bringIntoView(pane.querySelector('[data-ahead]:not(:empty)') ?? next);
		bringIntoView(next);
	});

	/**
	 * Handles clicks on glossary terms, "Show me" links and browser links. Uses event delegation, because they are part
	 * of the lesson's generated HTML.
	 */
	function handleClick(event: MouseEvent): void {
		const button = (event.target as Element).closest<HTMLElement>('[data-term], [data-points-at], [data-browse]');
		const mark = button?.dataset['pointsAt'];
		const address = button?.dataset['browse'];
		if (mark) showMark(mark);
		else if (address !== undefined) showBrowser(address);
		else if (button) terms.toggle(button);
	}

	function showBrowser(address: string): void {
		if (!lessonNav.isSimulated) return;
		session.web.draft = address || undefined;
		session.web.wantsFocus = true;
		session.terminals.showPane('web');
		workspace.showTerminal();
	}

	/** Shows a diagram and briefly highlights the objects that `mark` refers to. */
	function showMark(mark: string): void {
		const { diagram, things } = resolveMarkLink(mark, session.facts.cluster);
		workspace.showDiagram(diagram);
		session.selection.highlightBriefly(things);
		missed = things.length === 0 ? { step: lessonNav.step, present: session.facts.present } : undefined;
		if (nothingThere) announcer.announce(settings.t.hint.nothingThere);
	}

	/** The state in which a clicked link had nothing to highlight. The note stays until the step or the cluster changes. */
	let missed = $state.raw<{ step: number; present: object }>();
	let nothingThere = $derived(missed?.step === lessonNav.step && missed.present === session.facts.present);

	function unfold(): void {
		guide.isUnfolded = true;
		pane?.focus({ preventScroll: true });
	}
</script>

<section
	class="lesson"
	id="lesson"
	aria-label={settings.t.pane.lesson}
	tabindex="-1"
	bind:this={pane}
	bind:contentRect={size}
	{@attach highlightFromText(session)}
>
	<LiveRegion {session} {announcer} last={frame?.last} />
	<StepScroller
		namesNext={allowsNextCard(guide.message)}
		keepsEnd={isObstacle(guide.message)}
		{session}
		here={`${lesson.id}/${step.id}`}
		onclick={handleClick}
	>
		{#if ending && lessonNav.isPractice}<ending.PracticeNote />{/if}
		{#if incident}<incident.Head />
		{:else if !frame && !lessonNav.isPractice}<StepProgress
				{session}
				{lesson}
				onturn={(index) => void goToStep(index)}
			/>{/if}
		{#if lesson.language !== settings.lessonLanguage && !isSingleFile(lesson.id)}<p class="note">
				<Icon name="question" size={18} />{t.notTranslated(nameOf(settings.lessonLanguage, settings.language))}
			</p>{/if}
		{#if lessonNav.otherEra}<p class="note">
				<Icon name="question" size={18} />{t.otherEra(lessonNav.otherEra, lesson.era)}
			</p>{/if}
		{#if step.challenge && !incident}<p class="challenge">
				<ProgressCell state="challenge" size={16} />{t.challenge}
			</p>{/if}
		<h1 bind:this={heading} tabindex="-1" {...textAttributes(lesson.language)}>{step.title}</h1>
		{#if session.notes.skipped[step.id] && !frame?.isWatched}<p class="note">
				<Icon name="chevron-right" size={18} />{t.skipped}
			</p>{/if}
		{#if !frame?.isWatched && !incident}<StepStatus {session} />{/if}
		{#if keptFiles && !frame?.isWatched}<keptFiles.default {session} inputs={savedInputs} />{/if}
		<article lang={lesson.language}>
			{#if lessonNav.step === 0 && lesson.intro}<Prose html={lesson.intro} />{/if}
			<StepBlocks
				{session}
				{announcer}
				canShrink={!frame?.isWatched}
				open={(frame?.isWatched ? step.blocks : guide.open).filter((block) => !closingBlocks.includes(block))}
			/>
		</article>
		{#if guide.canUnfold && !frame?.isWatched}<button class="unfold jump" onclick={unfold}>{t.unfold}</button>{/if}
		{#if sideTrip && guide.isOver}
			<button class="unfold jump" data-side-trip onclick={() => void goToStep(lessonNav.step + 1, true)}>
				{t.sideTrip.offer(sideTrip.title)}
			</button>
		{/if}
		{#if incident}<incident.Debrief {session} />
		{:else if ending && lessonNav.nextIndex === undefined && (guide.isOver || frame?.isWatched)}<ending.Ending
				{session}
				{lesson}
				{announcer}
			/>{/if}
		{#if (hintsShown > 0 || linesShown > 0) && (!incident || session.isUnsolved)}
			{const extras = $derived(LESSON_EXTRAS.current)}
			{#if extras}
				<extras.Hints
					{session}
					step={step.id}
					{hints}
					solution={hasSolution && !incident ? step.solutions[0] : undefined}
					isSecret={(step.ownSolution || step.challenge) && !guide.isOver}
					since={guide.since}
					shown={hintsShown}
					lines={linesShown}
					onmore={nextHint}
					online={nextLine}
				/>
			{/if}
		{/if}
		{#if comparison}
			{#key step}
				<comparison.default
					{session}
					{announcer}
					isAsked={comparisonAskedIn === step.id}
					onshown={() => (comparisonAskedIn = undefined)}
				/>
			{/key}
		{/if}
		{#if nothingThere}<p class="nothing" {@attach bringIntoView}>{settings.t.hint.nothingThere}</p>{/if}
		{#if classwork && isAtEnd && isLow}<classwork.HandIn isBrief />{/if}
	</StepScroller>
	{#snippet foot(goal?: Snippet)}
		{#if classwork && isAtEnd && !isLow}<classwork.HandIn isBrief />{/if}
		<LessonFoot
			{session}
			{frame}
			{goal}
			onturn={(...turn) => void goToStep(...turn)}
			{hasComparison}
			onhint={nextHint}
			onsolution={hasSolution ? nextLine : undefined}
		/>
	{/snippet}
	{#if incident}<incident.Tests {session} {foot} />{:else}<Goals {session} compact={isCompact} {foot} />{/if}
</section>
<Terms bind:this={terms} terms={lesson.terms} />

<style>
	.lesson {
		display: flex;
		flex-direction: column;
		min-width: 0;
		min-height: 0;
		background: var(--panel);
	}

	.nothing,
	.unfold {
		margin-top: 0.75rem;
		color: var(--ink-2);
	}

	.unfold {
		min-height: var(--hit);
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

	.note {
		margin-bottom: 0.75rem;
	}

	article {
		display: grid;
		gap: 0.75rem;
		grid-template-columns: minmax(0, 1fr);
	}

	@media (max-width: 639.98px) {
		h1 {
			font-size: 1.375rem;
		}
	}
</style>
