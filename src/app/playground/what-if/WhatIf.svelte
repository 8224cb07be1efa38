<!-- @component Has a question tried on a copy, and shows the answer and its film in the diagram's place. -->
<script lang="ts">
	import { onMount, untrack } from 'svelte';
	import { BAD_NEWS, type Answer, type Question } from '../../../core/sandbox/answer.ts';
	import type { TestingTexts } from '../../../languages/en/testing.ts';
	import type { Player } from '../../cluster/film/player.svelte.ts';
	import { playerOf, Show } from '../../course/lesson/testing/show.ts';
	import { TESTING_TEXTS, TRIAL_TEXTS } from '../../course/lesson/testing/texts.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import Coded from '../../ui/widgets/Coded.svelte';
	import { sentenceOf, subjectOf } from './answer-text.ts';
	import { WHAT_IF_TEXTS } from './texts.ts';

	let { session, question, onclose }: { session: Session; question: Question; onclose: () => void } = $props();
	const app = useApp();
	const { settings, workspace } = app;
	const { language } = settings;
	const t = WHAT_IF_TEXTS[language];
	let shown = $state.raw<{ answer: Answer; player: Player; texts: TestingTexts['show'] }>();
	let bad = $derived(shown?.answer.consequences.filter(({ kind }) => BAD_NEWS.includes(kind)) ?? []);
	let rest = $derived(shown?.answer.consequences.slice(bad.length) ?? []);
	let isOpen = true;

	async function ask(): Promise<void> {
		await session.time.toNow();
		const [{ footage, ...answer }, { testing }, { trials }] = await Promise.all([
			session.call('whatIf', question),
			TESTING_TEXTS[language].request(),
			TRIAL_TEXTS[language].request()
		]);
		const texts = { ...testing.show, label: t.label, title: () => t.title, before: t.before };
		const film = { trials: [answer.trial], footage, subject: subjectOf(answer) };
		const player = await playerOf(session, film, { ...texts, trials }, language);
		if (!isOpen) return;
		shown = { answer, player, texts };
		if (settings.asText || matchMedia('(prefers-reduced-motion: reduce)').matches) player.seek(player.reel.ms);
		else player.play();
	}

	function close(): void {
		if (isOpen) onclose();
	}

	onMount(() => {
		const { area } = workspace;
		workspace.showDiagram();
		// A phone's diagram is too small for the answer and the film, unless it's enlarged.
		if (workspace.isDiagramOnTop) workspace.area = 'diagram';
		const show = (workspace.testShow = { picture, close });
		ask().catch((error: unknown) => {
			if (isOpen && !session.stopped) app.reportError(t.failed, error, session);
			close();
		});
		return () => {
			isOpen = false;
			if (document.activeElement?.closest('#test-show'))
				document.getElementById('diagram')?.focus({ preventScroll: true });
			shown?.player.close();
			if (workspace.testShow === show) workspace.testShow = undefined;
			if (workspace.area === 'diagram') workspace.area = area;
		};
	});

	// The answer is about the swarm as it was, and in one language.
	// svelte-ignore state_referenced_locally
	const { actionCount } = session;
	$effect(() => {
		if (session.actionCount !== actionCount || session.time.isChanging || settings.language !== language)
			untrack(close);
	});
</script>

<svelte:window onkeydown={({ key }) => key === 'Escape' && document.activeElement?.closest('#diagram') && close()} />

{#snippet picture()}
	{#if shown}
		<Show
			player={shown.player}
			trials={[shown.answer.trial]}
			t={shown.texts}
			isCauseHidden={false}
			isAsked={false}
			report=""
			oninspect={undefined}
			onclose={close}
		>
			<ul id="what-if" tabindex="-1" aria-label={t.answer} {@attach (list) => list.focus({ preventScroll: true })}>
				{#each bad as one, i (i)}
					<li class="bad"><Icon name="cross" size={14} /><strong><Coded text={sentenceOf(one, t)} /></strong></li>
				{/each}
				{#if rest.length > 0}
					<li><span><Coded text={rest.map((one) => sentenceOf(one, t)).join(t.space)} /></span></li>
				{/if}
			</ul>
		</Show>
	{:else}
		<p class="waiting" role="status">{t.waiting}</p>
	{/if}
{/snippet}

<style>
	ul {
		flex: none;
		max-height: 40%;
		padding: 0.375rem 0.875rem;
		overflow-y: auto;
		border-bottom: 1px solid var(--line);
		outline: none;
		background: var(--panel);
		font-size: 0.9375rem;
		line-height: 1.4;
		list-style: none;
	}

	.bad {
		color: var(--bad-ink);
	}

	.bad :global(svg) {
		display: inline;
		margin-right: 0.375rem;
		vertical-align: -0.1em;
	}

	strong {
		font-weight: 600;
	}

	.waiting {
		position: absolute;
		z-index: 7;
		top: 50%;
		left: 50%;
		padding: 0.5rem 1rem;
		border-radius: 6px;
		background: var(--solid);
		color: var(--on-solid);
		white-space: nowrap;
		transform: translate(-50%, -50%);
	}
</style>
