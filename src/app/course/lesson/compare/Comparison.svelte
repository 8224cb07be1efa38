<!--
	@component Lists where the learner's swarm and files differ from the nearest solution's, and keeps that list up to date.
	The places are a hint. The values count as opening the solution.
-->
<script lang="ts">
	import { onDestroy, tick, untrack } from 'svelte';
	import { wordDifference } from '../../../../common/difference-text.ts';
	import { codedHtml } from '../../../../common/goal-note.ts';
	import type { Difference } from '../../../../core/lesson/compare/difference.ts';
	import { firstClick } from '../../../ui/dom/first-click.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import ProgressCell from '../../../ui/icons/ProgressCell.svelte';
	import { comparisonKey } from '../../../simulation/session/notes.svelte.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import type { Announcer } from '../announcer.svelte.ts';
	import { bringIntoView } from '../scrolling.ts';
	import { COMPARE_TEXTS } from './texts.ts';

	interface Props {
		session: Session;
		announcer: Announcer;
		/** True if the learner has just asked for the list. It's then scrolled into view and read out, and `onshown` is called. */
		isAsked: boolean;
		onshown: () => void;
	}

	let { session, announcer, isAsked, onshown }: Props = $props();
	const { settings, lessonNav, lessons, course } = useApp();
	const { guide } = lessonNav;
	const step = guide.step.id;
	const MAX_ENTRIES = 6;
	/** The shortest time between two comparisons, in real ms. A rolling update changes the cluster many times a second. */
	const PAUSE_MS = 400;

	let t = $derived(COMPARE_TEXTS[settings.language]);
	let result = $state.raw<readonly Difference[] | 'failed'>();
	let list = $derived(result === 'failed' ? [] : (result ?? []));
	let entries = $derived(list.slice(0, MAX_ENTRIES).map((one) => ({ ...one, text: wordDifference(one, t) })));
	let hasValues = $derived(session.notes.isAssisted(step));
	let isHomework = $derived(!lessonNav.isPractice && course.seedOf(lessonNav.lesson!.id) !== undefined);
	/** True while the worker's world is the learner's present in this step. */
	let isPresent = $derived(
		session.phase === 'live' &&
			!session.stopped &&
			!session.playback.status.replaying &&
			!session.time.isChanging &&
			!session.facts.isCopy &&
			session.facts.presentLesson?.current === lessonNav.step
	);
	let box = $state<HTMLElement | null>();
	let [isBusy, isOutdated, isClosed] = [false, false, false];
	onDestroy(() => (isClosed = true));

	async function refresh(): Promise<void> {
		isOutdated = true;
		if (isBusy) return;
		isBusy = true;
		while (isOutdated && isPresent && !isClosed) {
			isOutdated = false;
			const { initial } = session;
			try {
				const visible = { blocks: guide.open.length, goals: guide.goals.length };
				const differences = await session.call('compare', visible);
				if (JSON.stringify(differences) !== JSON.stringify(result)) result = differences;
			} catch (error) {
				// A restart cancels the comparison, and starts another.
				if (isClosed || session.initial !== initial || !isPresent) continue;
				console.error(error);
				result = 'failed';
			}
			await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
		}
		isBusy = false;
	}

	$effect(() => {
		void [session.facts.present, session.files.saveCount, guide.open, guide.goals, isPresent];
		untrack(() => result === 'failed' || void refresh());
	});

	$effect(() => {
		if (!isAsked || !box) return;
		untrack(present);
		if (result) onshown();
	});

	function present(): void {
		bringIntoView(box!);
		announcer.announceElement(box!);
	}

	async function showValues(): Promise<void> {
		if (!(await lessons.maySee(lessonNav.lesson!.id, step)) || isClosed) return;
		session.notes.lines[comparisonKey(step)] = 1;
		session.notes.onChange();
		await tick();
		box?.focus({ preventScroll: true });
		if (box) present();
	}

	function retry(): void {
		result = undefined;
		box?.focus({ preventScroll: true });
		void refresh();
	}

	function close(): void {
		box?.closest<HTMLElement>('#lesson')?.focus({ preventScroll: true });
		session.notes.hints[comparisonKey(step)] = 0;
		session.notes.onChange();
	}
</script>

<div class="note comparison" role="group" aria-label={t.title} aria-busy={!result} tabindex="-1" bind:this={box}>
	<Icon name="columns" size={18} />
	<div class="body">
		<p><strong>{t.title}</strong></p>
		<p>{!result ? t.working : result === 'failed' ? t.failed : list.length > 0 ? t.differs : t.same}</p>
		{#if result === 'failed'}<button class="button small" onclick={retry}>{t.again}</button>{/if}
		{#if list.length > 0}
			<ol>
				{#each entries as { text, values }, i (i)}
					<li>
						{@html codedHtml(text.place)}
						{#if hasValues && text.values}
							<dl>
								<dt>{t.own}</dt>
								<dd>{text.values.own}</dd>
								<dt>{t.solution}</dt>
								<dd>{text.values.solution}</dd>
							</dl>
						{:else if hasValues && !values}<p>{t.secret}</p>{/if}
					</li>
				{/each}
			</ol>
			{#if list.length > MAX_ENTRIES}<p>{t.more(list.length - MAX_ENTRIES)}</p>{/if}
			{#if hasValues}
				<p class="cost"><ProgressCell state="assisted" size={14} />{settings.t.hint.assisted}</p>
			{:else if entries.some(({ text }) => text.values)}
				<p class="cost">
					<button class="button small" onclick={firstClick(() => void showValues())}>{t.showValues}</button>
					{lessonNav.isPractice ? '' : isHomework ? settings.t.step.stuck.noPoints : settings.t.step.stuck.assisted}
				</p>
			{/if}
		{/if}
	</div>
	<button class="button ghost close" aria-label={t.close} title={t.close} data-unspoken onclick={close}>
		<Icon name="cross" size={14} />
	</button>
</div>

<style>
	.comparison {
		position: relative;
		margin-top: 1rem;
	}

	.comparison > :global(svg) {
		flex: none;
	}

	.body {
		display: grid;
		flex: 1;
		gap: 0.375rem;
		grid-template-columns: minmax(0, 1fr);
		justify-items: start;
		min-width: 0;
		overflow-wrap: anywhere;
	}

	.body > :first-child {
		padding-right: 2rem;
	}

	strong {
		color: var(--ink);
		font-weight: 600;
	}

	ol {
		display: grid;
		gap: 0.375rem;
		padding-left: 1.25rem;
		color: var(--ink);
		list-style: decimal;
	}

	dl {
		display: grid;
		gap: 0 0.75rem;
		grid-template-columns: max-content minmax(0, 1fr);
		align-items: baseline;
	}

	dt,
	li > p {
		color: var(--ink-2);
	}

	dd {
		margin: 0;
		font-family: var(--mono);
		font-size: 0.78125rem;
		white-space: pre-wrap;
	}

	.cost {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.375rem 0.5rem;
		font-size: 0.78125rem;
	}

	.close {
		position: absolute;
		top: 0.125rem;
		right: 0.125rem;
		min-width: var(--hit);
		padding: 0;
	}
</style>
