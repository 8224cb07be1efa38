<!--
	@component A prediction or quiz. The room votes without seeing the bars, and a second time if it's split. Then the
	simulation runs, and the slide shows both votes with the answer.
-->
<script lang="ts">
	import { onMount, untrack } from 'svelte';
	import type { Poll } from '../../../classroom/live-protocol.ts';
	import { countVotes, hasVoted, isAgreed, sumOf, votersIn, type PollRun } from '../../../classroom/votes.ts';
	import { printedAnswer } from '../../../core/lesson/questions/printed-answer.ts';
	import SceneDiagram from '../../cluster/film/SceneDiagram.svelte';
	import Screen from '../../cluster/film/Screen.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { POLL } from './address.ts';
	import Card from './Card.svelte';
	import { PollFilm } from './poll-film.svelte.ts';
	import { showPoll } from './poll-runs.ts';
	import PollChoices from './PollChoices.svelte';
	import { useProjection } from './projection.svelte.ts';
	import type { SlideOf } from './slides.ts';

	let { slide }: { slide: SlideOf<'poll'> } = $props();
	const settings = useSettings();
	const projection = useProjection();
	const { show, feed } = projection;
	const { lesson, step, question } = untrack(() => slide);
	const { language } = lesson;
	const film = new PollFilm(untrack(() => slide));
	let { t } = $derived(projection);
	let { learners } = $derived(feed);
	let { player, premise } = $derived(film);
	let phase = $derived(show.click === POLL.run && !player ? POLL.result : show.click);
	let isVoting = $derived(phase < POLL.run);

	let run = $state.raw<PollRun>();
	$effect.pre(() => {
		run = showPoll(
			`${lesson.id}/${step.id}/${question.id}`,
			isVoting,
			untrack(() => run)
		);
	});

	const asked = { lesson: lesson.id, step: step.id, question: question.id };
	// A click too far back opens a new run. Unless somebody votes in it, the result stays as it was.
	let shownRun = $derived(
		isVoting || learners?.some((one) => hasVoted({ ...asked, round: 1, run: run?.id }, one))
			? run?.id
			: (run?.before ?? run?.id)
	);
	const pollOf = (round: Poll['round']): Poll => ({ ...asked, round, run: shownRun });
	let rounds = $derived(
		([1, 2] as const).map((round) => countVotes(pollOf(round), lesson, question.choices.length, learners ?? []))
	);
	let status = $derived.by(() => {
		if (!isVoting) return '';
		const count = learners ? t.answered(sumOf(rounds[phase]!), votersIn(pollOf(1), learners).length) : t.hands;
		return ` · ${count}`;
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
			if (phase === POLL.result) show.turn(1);
			else if (phase === POLL.first && !isAgreed(rounds[0]!)) show.click = POLL.second;
			else show.click = isVoting && player ? POLL.run : POLL.result;
			return true;
		})
	);
</script>

<div class="poll" data-phase={Object.keys(POLL)[phase]}>
	{#if phase === POLL.run && player}
		<Screen scene={player.scene} {language} rate={player.isPlaying ? 1 : 0} asText={settings.asText} isAnnounced />
	{:else}
		{#if isVoting && premise}
			<div class="premise">
				<SceneDiagram
					scene={premise}
					{language}
					rate={0}
					asText={settings.asText}
					size={undefined}
					hasTerminal={false}
				/>
			</div>
		{/if}
		<Card topic="{step.title}{status}">
			<h1 lang={language}>{@html question.ask}</h1>
			<PollChoices {slide} isRevealed={!isVoting} rounds={isVoting ? [] : rounds} />
			<p class="below" class:again={phase === POLL.second} role="status">
				{#if !isVoting}<span lang={language}>{@html printedAnswer(question.choices).because}</span>
				{:else if phase === POLL.second}{sumOf(rounds[0]!) > 0 ? t.split : t.maybeSplit}
				{:else}{t.alone}{/if}
			</p>
		</Card>
	{/if}
</div>

<style>
	.poll {
		display: flex;
		flex: 1;
		flex-direction: column;
		min-height: 0;
	}

	.premise {
		position: relative;
		flex: 0 0 36%;
		border-bottom: 1px solid var(--line);
	}

	h1 {
		--heading: 1.15em;
	}

	.below {
		font-size: max(1rem, 0.8em);
	}

	.again {
		color: var(--honey-ink);
		font-size: 1em;
		font-weight: 650;
	}
</style>
