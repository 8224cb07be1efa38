<!-- @component Says what keeps the learner from finishing the step, with one card or button that gets them out of it. -->
<script lang="ts">
	import { obstacleParts } from '../../../../common/step-message.ts';
	import { tiePunctuation } from '../../../../common/tie-punctuation.ts';
	import type { Obstacle } from '../../../../core/lesson/guide/finding.ts';
	import { DIAGNOSIS_TEXTS } from '../../../cluster/explanation/diagnosis-texts.ts';
	import ProblemNote from '../../../cluster/explanation/ProblemNote.svelte';
	import { firstClick } from '../../../ui/dom/first-click.ts';
	import { stepTestOf } from '../../../simulation/autoplay/step-test.svelte.ts';
	import { speech } from '../../../ui/dom/speech.svelte.ts';
	import { shortenTokens } from '../../../simulation/session/spoken-lines.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import { noteHtml } from '../goals/message-html.ts';
	import { goBackTo, restartAt, restartStep } from '../navigation/restart.ts';
	import { reportIn } from '../testing/report.ts';
	import RepairCard from './RepairCard.svelte';
	import { OBSTACLE_TEXTS } from './texts.ts';

	interface Props {
		session: Session;
		obstacle: Obstacle;
	}

	let { session, obstacle }: Props = $props();
	const app = useApp();
	const { settings, lessonNav } = app;
	let t = $derived(OBSTACLE_TEXTS[settings.language].current?.obstacle);
	let kept = $derived(DIAGNOSIS_TEXTS[settings.language].current?.diagnosis.kept);
	let { kind, invariant = -1, repair, blame, restart } = $derived(obstacle);
	let parts = $derived(t && obstacleParts(obstacle, noteHtml(lessonNav), t));
	let broken = $derived.by(() => {
		const { result } = stepTestOf(session);
		const text = lessonNav.guide.step.always?.[invariant]?.broken;
		const isTested = typeof result === 'object' && result.invariant === invariant;
		return text !== undefined && isTested ? reportIn(settings.language, result.report, text) : text;
	});

	/** How long the message has to stay the same before it's read out, in ms. */
	const SETTLE_MS = 1000;
	let element = $state<HTMLElement>();
	let gist = $derived([kind, broken, parts?.note, blame?.input.seq, restart].join());
	// A live region that appears together with its text often isn't read, so use the page's own.
	$effect(() => {
		if (!element || !gist) return;
		const timer = setTimeout(() => {
			const texts = [...element!.querySelectorAll('p:not(.how), button')].map((one) => one.textContent);
			speech.react(shortenTokens(texts.join(' ').replace(/\s+/g, ' ')));
		}, SETTLE_MS);
		return () => clearTimeout(timer);
	});

	// In a low pane the box of goals can scroll, and the button must be in view.
	$effect(() => {
		if (gist) element?.closest('#goals')?.scrollBy(0, element.offsetTop);
	});

	function restore(): void {
		// Move the focus first, because the button is about to be removed.
		document.querySelector<HTMLElement>('#lesson h1')?.focus({ preventScroll: true });
		if (blame) void goBackTo(app, blame, t!.wentBack);
		else void (restart === 'own' ? restartStep(app) : restartAt(app, lessonNav.step));
	}
</script>

{#if t && kept && parts}
	{const { note, problem, remark } = $derived(parts)}
	<div class="note current" data-obstacle={kind}>
		<div bind:this={element}>
			{#if broken ?? note}<p>
					{@html tiePunctuation([broken, note].filter(Boolean).join(settings.t.goals.space))}
				</p>{/if}
			{#if problem.input ?? problem.chain[0]}
				<ProblemNote
					{session}
					{problem}
					backTo={blame?.backTo}
					isInFiles={blame?.isInFiles}
					remark={remark + (repair ? t.repair : '')}
					when={blame && blame.step !== lessonNav.step ? t.toStep(blame.step + 1) : ''}
					canShow={false}
					onback={repair ? undefined : restore}
				/>
			{:else if remark}<p>{remark}</p>{/if}
			{#if repair}<RepairCard {session} {repair} />
			{:else if restart}
				<button class="button small" disabled={session.time.isChanging} onclick={firstClick(restore)}>
					{restart === 'own' ? settings.t.step.again : t.useOurs}
				</button>
				<p class="how">{(restart === 'own' ? t.howRestart : t.howOurs) + kept}</p>
			{/if}
		</div>
	</div>
{/if}

<style>
	/* The notice spans the whole pane, and its small print flows around the button, to leave room for the step's text. */
	.note {
		display: block;
		margin-inline: calc(-1 * var(--side));
		padding: 0.375rem var(--side);
		border-radius: 0;
		font-size: 0.8125rem;
		line-height: 1.4;
	}

	.note > div,
	.note :global(.problem) {
		display: flow-root;
	}

	.note :global(.button) {
		float: left;
		margin: 0.25rem 0.625rem 0 0;
	}

	.note :global(.buttons) {
		display: contents;
	}

	.note :global(p.how) {
		margin-top: 0.25rem;
		color: var(--ink-2);
		font-size: 0.75rem;
		line-height: 1.3;
	}
</style>
