<!--
	@component The explanation line: one sentence about the result of the learner's last action, a current failure, or
	the hovered diagram element. It offers to step through the moments that led to the result. Outside lessons, it
	also offers to say why something isn't working. Screen readers are told its news.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import type { SeenEvent } from '../../../core/view/cluster.ts';
	import { ageOf } from '../../../languages/narration/age.ts';
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
	import type { TwoParts } from '../../../languages/narration/moment-text.ts';
	import { symptomText } from '../../../languages/narration/symptom-text.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { diagnosesService } from '../../state/diagnosed-service.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { announceLine } from './announce-line.svelte.ts';
	import { explainerFor } from './event-explainer.ts';
	import { WHY } from './lazy.ts';
	import { momentsOf } from './moments.svelte.ts';
	import MomentSteps from './MomentSteps.svelte';
	import Sentence from './Sentence.svelte';
	import { isDiagnosisWithheld } from './session-subject.ts';
	import { reasonApart } from './shorten.ts';
	import { spokenNews } from './spoken-news.ts';

	interface Props {
		session: Session;
		/** True to show the time of the event. */
		hasTime?: boolean;
		/** False for a real swarm, whose earlier states aren't stored. */
		hasMoments?: boolean;
		/** False in a post, which has no way to return from a rewind. */
		canRewind?: boolean;
		isNarrow?: boolean;
		/** Called to save the story that's being stepped through as a picture. */
		onsave: () => void;
		/** The button that skips a wait. With it, each button that comes and goes has a fixed place. */
		skip?: Snippet;
		/** Extra buttons to show at the end of the line. */
		children?: Snippet;
	}

	let {
		session,
		hasTime = true,
		hasMoments = true,
		canRewind = true,
		isNarrow = false,
		onsave,
		skip,
		children
	}: Props = $props();
	const { settings, workspace, lessonNav } = useApp();
	let t = $derived(settings.t.explanation);
	let texts = $derived(CLUSTER_TEXTS[settings.language]);
	let moments = $derived(momentsOf(session));
	$effect.pre(() => {
		moments.isAsked = workspace.step() !== undefined && lessonNav.guide.isAsked;
	});
	let still = $derived(session.selection.still);
	let hasSteps = $derived(still !== undefined && still.story.moments.length > 1);
	let isOffered = $derived(hasMoments && moments.story !== undefined && !session.stopped);

	let why = $derived.by(() => {
		const { timeline } = session.facts.present;
		const isFree = hasMoments && !session.initial?.lesson && !session.facts.pastView && session.phase === 'live';
		return isFree && !session.isCauseHidden && timeline.commands + timeline.faults > 0 ? WHY.current : undefined;
	});
	/** Virtual time in whole seconds. It reruns the diagnosis, since some problems only count after a while. */
	let second = $derived(Math.floor(session.now / 1000));
	let problems = $derived(
		why && second >= 0 ? why.whatIsWrong(session.facts.present.cluster, session.facts.past.events) : []
	);
	let whyTexts = $derived(problems.length > 0 ? why?.DIAGNOSIS_TEXTS[settings.language].current?.diagnosis : undefined);

	/**
	 * True while a reason would answer an open question or a puzzle, or compete with the one below the goals. "Step through"
	 * still gives it, on request.
	 */
	let isReserved = $derived(
		workspace.step() !== undefined &&
			(lessonNav.guide.isAsked || lessonNav.guide.isDiagnosing || isDiagnosisWithheld(session))
	);

	const attributed = (text: string, t: number): string =>
		t < session.facts.cluster.ownSince ? texts.bySomebody(text) : text;

	function withReason(event: SeenEvent): TwoParts {
		const { text, causes } = explainerFor(session.facts.past).explain(event, settings.language);
		const symptom = isReserved ? symptomText(event, settings.language) : undefined;
		if (symptom) return [attributed(symptom, event.t), ''];
		return causes[0] ? texts.because(text, causes[0].text) : [text, ''];
	}

	/** Returns true for a task's failure that the lesson is explaining, and the picture has marked. */
	function isRepetition(event: SeenEvent): boolean {
		if (event.type !== 'task.state' || !workspace.step() || !symptomText(event, settings.language)) return false;
		return diagnosesService(lessonNav.guide, event.service);
	}

	type Said = { parts: TwoParts; time: number; isOngoing?: boolean };

	/** The result of the last action, or a current failure. */
	let current = $derived.by((): Said | undefined => {
		const { language } = settings;
		const { news } = moments;
		if (!news) return undefined;
		const { event, headline } = news;
		if (headline.is === 'no quorum')
			return {
				parts: moments.parts(headline, language),
				time: session.facts.cluster.action?.t ?? event.t,
				isOngoing: true
			};
		if (isRepetition(headline.is === 'event' ? headline.event : event)) return undefined;
		// Without moments to step through, the reason is the only explanation there is.
		const isTold = headline.is !== 'event' || (isOffered && !(isReserved && symptomText(headline.event, language)));
		const [main, rest] = isTold ? moments.parts(headline, language) : withReason(headline.event);
		// The second part says what follows from the event, such as the new quorum, and an open question may ask just that.
		const parts: TwoParts = [main, workspace.step() && lessonNav.guide.isAsked ? '' : rest];
		const isOngoing =
			['scheduler.wait', 'visit', 'volume.empty'].includes(event.type) ||
			(event.type === 'journey' && event.count === 0);
		return { parts, time: headline.is === 'event' ? headline.event.t : event.t, isOngoing };
	});

	let beat = $derived(session.playback.shownBeat);
	let said = $derived.by((): Said | undefined => {
		const { facts, selection } = session;
		if (session.isCauseHidden) return undefined;
		if (still) {
			const [main, rest] = moments.parts(still.story.moments[still.index]!.statement, settings.language);
			return { parts: [main, rest + texts.stop], time: still.t };
		}
		if (beat)
			return {
				parts: [attributed(texts.slowMotion.beat(beat), session.now), settings.hasTouch ? '' : texts.slowMotion.skips],
				time: session.now
			};
		const { pinned, latest } = selection;
		const chosen = pinned ?? (facts.pastView && latest?.t === facts.pastView.t ? latest : undefined);
		if (chosen) return { parts: withReason(chosen), time: chosen.t };
		return current && moments.namedAction.endsWith(current.parts[0]) ? undefined : current;
	});
	let problem = $derived(
		why && whyTexts && problems[0]
			? why.problemText({ ...problems[0], input: undefined }, whyTexts).replaceAll('`', '')
			: ''
	);

	// The news is also read out while the line explains a mark, because the keyboard's focus rests on one for long.
	announceLine(
		() => session,
		() => {
			const { news } = moments;
			if (!current || !news) return problem;
			return spokenNews(news, current.parts.join('') + texts.stop, session.facts.cluster, session.facts.past);
		}
	);

	/** How long ago it happened, unless it's still going on. A sentence in the present tense would pass for news. */
	let age = $derived(
		said && !said.isOngoing && !still && !hasTime ? ageOf(second * 1000 - said.time, settings.language) : undefined
	);

	let line: HTMLElement;
	/** True if the learner has opened the moments with the button, which is then replaced. */
	let takesFocus = $state(false);
	function open(): void {
		takesFocus = line.contains(document.activeElement);
		void moments.show(0);
	}
</script>

<section
	class={[
		'explanation',
		{ phone: isNarrow || settings.layout === 'phone', slotted: skip, stepping: still, single: still && !hasSteps }
	]}
	id="explanation"
	aria-label={settings.t.pane.explanation}
	tabindex="-1"
	bind:this={line}
>
	{#if still && hasSteps}<MomentSteps {moments} {still} bind:takesFocus />{/if}
	<div class="told">
		{#if said}
			{const [main, rest] = $derived(reasonApart(said.parts, texts.because('', '')[1]))}
			<Sentence {main} {rest} time={hasTime ? said.time : undefined} age={beat ? settings.t.diagram.slowMotion : age} />
			{#if !still && session.selection.pinned && !session.selection.isHoverPin && !session.facts.pastView}
				<button class="button ghost small" onclick={() => session.selection.followLatest()}>{t.latest}</button>
			{/if}
		{:else if problem}
			<Sentence main={problem} rest="" time={undefined} />
		{:else if session.isCauseHidden || !session.selection.latest}
			<p class="nothing">{session.isCauseHidden ? t.veiled : t.nothing}</p>
		{/if}
	</div>
	<p class="visually-hidden" aria-live="polite">
		{#if still && said}{hasSteps
				? `${texts.moments.position(still.index + 1, still.story.moments.length)}: `
				: ''}{said.parts.join('')}{/if}
	</p>
	{#if still}
		{#if hasSteps}<button
				class="button small save"
				aria-label={texts.moments.save}
				title={texts.moments.save}
				onclick={onsave}
			>
				<Icon name="save" size={14} />GIF
			</button>{/if}
		<button class="button small back" onclick={() => void moments.close()}>{settings.t.timeMachine.toNow}</button>
	{:else}
		{#if why && whyTexts}<why.Why {session} {problems} t={whyTexts} {canRewind} onleave={() => line.focus()} />{/if}
		{#if skip}<div class="slot">{@render skip()}</div>{/if}
		<div class="slot">
			{#if isOffered}
				<button class="button small offer" aria-label={texts.moments.openLong} onclick={open}>
					<Icon name="step-forward" size={14} /><span>{texts.moments.open}</span>
				</button>
			{/if}
		</div>
		{@render children?.()}
	{/if}
</section>

<style>
	/* Use a fixed height of two lines, so that the terminal doesn't move when the text changes. */
	.explanation {
		display: flex;
		flex: none;
		align-items: center;
		gap: 0.375rem;
		min-width: 0;
		height: max(2.5rem, var(--hit));
		padding: 0 0.5rem 0 1rem;
		background: var(--panel);
	}

	.stepping {
		gap: 0.625rem;
		padding-left: 0.5rem;
		background: var(--honey-soft);
	}

	.single {
		padding-left: 1rem;
	}

	.phone {
		gap: 0;
		height: 3.125rem;
		padding: 0 0 0 0.625rem;
		border-top: 1px solid var(--line);
		font-size: 0.8125rem;
	}

	.explanation:focus-visible {
		outline-offset: -3px;
	}

	.told {
		display: flex;
		flex: 1;
		align-items: center;
		align-self: stretch;
		gap: 0.375rem;
		min-width: 0;
	}

	.nothing {
		color: var(--ink-3);
		line-height: 1.3;
	}

	.button {
		flex: none;
		gap: 0.3125rem;
		white-space: nowrap;
	}

	.slot {
		display: contents;
	}

	/* An empty slot keeps its width if there's a button before it, which would otherwise move under the pointer. */
	@container (min-width: 40rem) {
		.slotted > .slot:has(:global(button)),
		.slotted > .slot:has(:global(button)) + .slot {
			display: grid;
			flex: none;
			min-width: 7.75rem;
		}

		.slotted > .slot > :global(.button) {
			justify-content: center;
		}
	}

	/* Only a wide line can spare two empty slots after "Why?". */
	@container (min-width: 50rem) {
		.slotted > :global(.frame ~ .slot) {
			display: grid;
			flex: none;
			min-width: 7.75rem;
		}
	}

	/* On a phone, the buttons are two short lines of text, to leave the sentence its room. */
	.phone:not(.stepping) :global(.button.small:not(.popover *)) {
		min-width: 2.75rem;
		max-width: 3.875rem;
		padding: 0 0.3125rem;
		border: 0;
		background: none;
		font-size: 0.75rem;
		line-height: 1.25;
		text-decoration-line: underline;
		text-decoration-color: var(--honey);
		white-space: normal;
	}

	.phone:not(.stepping) :global(.button.small:not(.popover *) svg) {
		display: none;
	}

	/* On a phone, a moment's sentence gets a row of its own above the buttons. */
	.phone.stepping:not(.single) {
		flex-wrap: wrap;
		gap: 0 0.375rem;
		justify-content: space-between;
		height: auto;
		padding: 0 0.75rem 0.25rem;
	}

	.phone.stepping:not(.single) .told {
		flex-basis: 100%;
		order: -1;
		height: 3.75rem;
	}
</style>
