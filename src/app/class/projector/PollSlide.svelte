<!--
	@component A prediction or quiz. The room votes without seeing the bars, and a second time if it's split. Then the
	simulation runs, and the slide shows both votes with the answer.
-->
<script lang="ts">
	import { onMount, untrack } from 'svelte';
	import { pageLanguageOf } from '../../../core/locale/languages.ts';
	import { textAttributes } from '../../../core/locale/language-tags.ts';
	import type { Poll } from '../../../classroom/live-protocol.ts';
	import { countVotes, hasVoted, isAgreed, sumOf, votersIn, type PollRun } from '../../../classroom/votes.ts';
	import { printedAnswer } from '../../../core/lesson/questions/printed-answer.ts';
	import { Player } from '../../cluster/film/player.svelte.ts';
	import { Reel } from '../../cluster/film/reel.ts';
	import SceneDiagram from '../../cluster/film/SceneDiagram.svelte';
	import Screen from '../../cluster/film/Screen.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import PollQuestion from '../live/PollQuestion.svelte';
	import { POLL } from './address.ts';
	import Card from './Card.svelte';
	import { afterClick, CASE_WAIT_MS, type PollState } from './poll-clicks.ts';
	import { rightChoices, terminalRows } from './poll-film.ts';
	import { showPoll } from './poll-runs.ts';
	import PollChoices from './PollChoices.svelte';
	import { useProjection } from './projection.svelte.ts';
	import type { SlideOf } from './slides.ts';

	let { slide }: { slide: SlideOf<'poll'> } = $props();
	const settings = useSettings();
	const projection = useProjection();
	const { show, feed, cases } = projection;
	const poll = untrack(() => slide);
	const { lesson, step, question } = poll;
	const { language } = lesson;
	let { t } = $derived(projection);
	let { learners } = $derived(feed);
	let film = $derived(cases.of(poll));
	let player = $derived(film ? new Player(film) : undefined);
	/** The cluster as it is when the question is asked. */
	let premise = $derived.by(() => {
		const reel = film && new Reel(film);
		return reel?.sceneAt(reel.endOf(0));
	});
	let rows = $derived(film ? terminalRows(film) : 0);
	let phase = $derived(show.click === POLL.run && film === null ? POLL.result : show.click);
	let isVoting = $derived(phase < POLL.run);
	let isRevealed = $derived(phase === POLL.result);
	let isOverdue = $state(false);
	let filmState = $derived.by((): PollState['film'] => {
		if (!player) return film === null || isOverdue ? 'none' : 'coming';
		const { answers, picture } = player.shot;
		return answers && 'to' in picture && player.scene.now >= picture.to.t && !player.scene.beat ? 'outcome' : 'ready';
	});
	/** When the room last got something new to look at. */
	let shownAt = 0;
	let hasWaited = $state(false);

	$effect(() => {
		void [phase, filmState];
		shownAt = performance.now();
		hasWaited = false;
	});

	onMount(() => {
		const timer = setTimeout(() => (isOverdue = true), CASE_WAIT_MS);
		return () => clearTimeout(timer);
	});

	let run = $state.raw<PollRun>();
	$effect.pre(() => {
		const shown = isRevealed ? 'answer' : !isVoting ? 'case' : show.isRevisited ? 'voting' : 'asked';
		run = showPoll(`${lesson.id}/${step.id}/${question.id}`, shown);
		// The slide is also mounted again after an interruption, or in another language.
		show.isRevisited = true;
	});

	const asked = { lesson: lesson.id, step: step.id, question: question.id };
	// Unless somebody votes when the question is asked anew, the result stays as it was.
	let shownRun = $derived(
		isVoting || learners?.some((one) => hasVoted({ ...asked, round: 1, run: run?.id }, one))
			? run?.id
			: (run?.before ?? run?.id)
	);
	const pollOf = (round: Poll['round']): Poll => ({ ...asked, round, run: shownRun });
	let rounds = $derived(
		([1, 2] as const).map((round) => countVotes(pollOf(round), lesson, question.choices.length, learners ?? []))
	);
	let isAwaited = $derived(votersIn(pollOf(1), learners ?? []).length > 0 && sumOf(rounds[0]!) === 0);
	let status = $derived.by(() => {
		if (!isVoting) return '';
		return learners ? t.answered(sumOf(rounds[phase]!), votersIn(pollOf(1), learners).length) : t.hands;
	});

	$effect(() => {
		feed.poll = isVoting ? pollOf(phase === POLL.first ? 1 : 2) : undefined;
		return () => (feed.poll = undefined);
	});

	$effect(() => {
		const own = phase === POLL.run ? player : undefined;
		untrack(() => {
			own?.seek(0);
			own?.choose();
		});
		return () => own?.pause();
	});

	onMount(() =>
		show.intercept((by) => {
			if (by < 0) return false;
			const next = afterClick({
				phase,
				film: filmState,
				shownMs: performance.now() - shownAt,
				isAwaited,
				isAgreed: isAgreed(rounds[0]!)
			});
			if (next === 'wait') hasWaited = true;
			else if (next === 'leave') show.turn(1);
			else if (next === 'outcome') player!.seek(Infinity);
			else show.click = next;
			return true;
		})
	);
</script>

<div class="poll" data-phase={Object.keys(POLL)[phase]} data-case={filmState}>
	{#if phase === POLL.run && player}
		<Screen
			scene={player.scene}
			language={pageLanguageOf(language)}
			rate={player.isPlaying ? 1 : 0}
			asText={settings.asText}
			{rows}
			isAnnounced
		/>
	{:else}
		{#if !isRevealed && film !== null}
			<div class="premise">
				{#if premise}
					<SceneDiagram
						scene={premise}
						language={pageLanguageOf(language)}
						rate={0}
						asText={settings.asText}
						size={undefined}
						hasTerminal={false}
					/>
				{:else}
					<p role="status">{isOverdue ? t.overdue : t.coming}</p>
				{/if}
			</div>
		{/if}
		<Card topic={isRevealed ? step.title : ''}>
			<h1 {...textAttributes(language)}><PollQuestion {step} {question} /></h1>
			<PollChoices
				{slide}
				{isRevealed}
				right={isRevealed ? rightChoices(poll, film) : []}
				rounds={isRevealed ? rounds : []}
			/>
			<p class={['below', { again: phase === POLL.second }]} role="status">
				{#if isRevealed}<span {...textAttributes(language)}>{@html printedAnswer(question.choices).because}</span>
				{:else if isVoting}
					{#if phase === POLL.second}{sumOf(rounds[0]!) > 0 ? t.split : t.maybeSplit}
					{:else}{hasWaited && isAwaited ? t.arriving : t.alone}{/if}
					{#if film !== null && phase === POLL.first}{t.thenCase}{/if}
					<b>{status}</b>
				{/if}
			</p>
		</Card>
	{/if}
</div>

<style>
	.poll {
		--caption-size: 1.4rem;
		--terminal-size: 1.05rem;

		display: flex;
		flex: 1;
		flex-direction: column;
		min-height: 0;
	}

	.premise {
		position: relative;
		display: grid;
		flex: 0 0 66%;
		place-items: center;
		border-bottom: 1px solid var(--line);
	}

	.premise p {
		padding-inline: 5%;
		font-size: 1.5rem;
		text-align: center;
	}

	.premise + :global(.card) {
		gap: 0.4em;
		padding: 0.4rem 3%;
	}

	h1 {
		--heading: 1em;
	}

	.below {
		font-size: max(1rem, 0.8em);
	}

	.again {
		color: var(--honey-ink);
		font-weight: 650;
	}

	b {
		float: right;
		margin-left: 1em;
		color: var(--honey-ink);
		font-weight: 600;
	}
</style>
