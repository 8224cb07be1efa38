<!--
	@component The lesson's progress bar, which opens the list of steps, and the step's place in its article.
	Jumps that restart the machines, or that play a project's solution, need confirmation.
-->
<script lang="ts">
	import type { Lesson } from '../../../../core/lesson/lesson-types.ts';
	import type { CellView } from '../../../catalog/overview.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import { LESSON_EXTRAS } from '../lazy.ts';
	import { writeRoute } from '../../../routing/route.ts';
	import Popover from '../../../ui/widgets/Popover.svelte';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import Cell from './StepCell.svelte';

	interface Props {
		session: Session;
		lesson: Lesson;
		onturn: (index: number) => void;
	}

	let { session, lesson, onturn }: Props = $props();
	const app = useApp();
	const { settings, lessonNav, saving } = app;
	let t = $derived(settings.t.step);
	let open = $state(false);
	/** Index of the step to jump to, while the confirmation dialog is open. */
	let jump = $state<number | undefined>();

	/** True for a side trip that Next passes over. */
	const isAside = (index: number): boolean => !lessonNav.route.includes(index);
	const nameOf = (index: number): string => (isAside(index) ? t.sideTrip.named : String)(lesson.steps[index]!.title);
	let position = $derived(t.of(lessonNav.route.indexOf(lessonNav.step) + 1, lessonNav.route.length));

	function cellOf(index: number): CellView['state'] {
		if (index === lessonNav.step) return 'here';
		const { id, challenge } = lesson.steps[index]!;
		const { notes } = session;
		const { lessonState } = session.facts;
		if ((lessonState?.steps[index]?.done && !notes.played[id]) || saving.progress?.done.includes(id)) {
			return notes.isAssisted(id) || saving.progress?.assisted.includes(id) ? 'assisted' : 'done';
		}
		if (notes.skipped[id] || saving.progress?.skipped?.includes(id)) return 'skipped';
		return challenge ? 'challenge' : 'todo';
	}

	/**
	 * Returns true if a step can be opened without restarting the machines, because it or its predecessor has been
	 * visited.
	 */
	function reachable(index: number): boolean {
		const steps = session.facts.lessonState?.steps ?? [];
		if (steps[index]?.visited) return true;
		if (isAside(index) && index < lessonNav.step) return false;
		return index === lessonNav.nextIndex || (steps[index - 1]?.visited ?? false);
	}

	/** Returns true if going to a step would apply the course's own design to an unfinished step of a project. */
	function playsProject(index: number): boolean {
		const steps = session.facts.presentLesson?.steps ?? [];
		return Boolean(lesson.project) && steps.slice(lessonNav.step, index).some(({ done }) => !done);
	}

	function choose(index: number): void {
		if (index === lessonNav.step) return;
		if (reachable(index) && !playsProject(index)) onturn(index);
		else jump = index;
	}
</script>

<nav class={['progress', { touch: settings.touch }]} aria-label={t.progress}>
	<Popover bind:open label={t.list} closesOnChoice>
		{#snippet trigger(opens)}
			<button class="steps" aria-label={`${position}. ${t.list}`} title={t.list} {@attach opens}>
				<!-- Side trips are only in the list, so that there are as many cells as the label counts. -->
				<span class="cells">
					{#each lessonNav.route as i (i)}<Cell state={cellOf(i)} size={settings.touch ? 15 : 17} />{/each}
				</span>
				{position}<Icon name="chevron-down" size={14} />
			</button>
		{/snippet}
		{#each lesson.steps as { id }, i (id)}
			{const isHere = $derived(i === lessonNav.step)}
			<button
				class="row"
				role="menuitem"
				aria-label={`${nameOf(i)}, ${t.state[cellOf(i)]}`}
				aria-current={isHere ? 'step' : undefined}
				data-first={isHere ? '' : undefined}
				onclick={() => choose(i)}
			>
				<Cell state={cellOf(i)} size={17} />{nameOf(i)}
			</button>
		{/each}
	</Popover>
	{#if lesson.sections}
		{const { sections = [] } = $derived(lesson.steps[lessonNav.step]!)}
		<a
			class="section"
			href={writeRoute({ page: 'article', chapter: lesson.chapter, ...(sections[0] && { section: sections[0] }) })}
		>
			{sections.length > 0 ? t.follows(sections.map((id) => lesson.sections![id]).join(' · ')) : t.addition}
		</a>
	{/if}
</nav>
{#if jump !== undefined}
	{const index = $derived(jump)}
	{const extras = $derived(LESSON_EXTRAS.current)}
	{const cost = $derived(app.views.classwork.loaded?.playCost(app, lesson, lesson.steps.slice(0, index)))}
	{#if extras && reachable(index)}
		<extras.Dialog
			title={t.jumpTitle(lesson.steps[index]!.title)}
			text={t.playText}
			yes={t.playYes}
			no={t.jumpNo}
			onyes={() => onturn(index)}
			onclose={() => (jump = undefined)}
		/>
	{:else if extras}
		<extras.Dialog
			title={t.jumpTitle(lesson.steps[index]!.title)}
			text={cost ? `${t.jumpText} ${cost}` : t.jumpText}
			yes={t.jumpYes}
			no={t.jumpNo}
			onyes={() => void extras.restartAt(app, index)}
			onclose={() => (jump = undefined)}
		/>
	{/if}
{/if}

<style>
	.progress {
		position: relative;
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		justify-content: space-between;
		column-gap: 0.75rem;
		min-height: 2rem;
		margin: -0.25rem 0 0.375rem;
		color: var(--ink-3);
		font-size: 0.8125rem;
	}

	.steps {
		display: flex;
		align-items: center;
		gap: 0.25rem;
		min-height: 2rem;
		white-space: nowrap;
	}

	.section {
		padding-block: 0.25rem;
		color: inherit;
		text-decoration: underline;
		text-decoration-color: var(--line-2);
		text-underline-offset: 0.2em;
	}

	.section:hover,
	.steps:hover {
		color: var(--ink);
	}

	.cells {
		display: flex;
		flex-wrap: wrap;
		margin: 0 0.375rem 0 -2px;
	}

	.touch .steps {
		min-height: 2.75rem;
	}

	/* The link is as easy to hit as a button, without taking a button's room. */
	.touch .section {
		display: flex;
		align-items: center;
		min-height: 2.75rem;
		margin-block: -0.5rem;
	}

	.touch .cells {
		gap: 1px;
		margin-left: 0;
	}

	/* The list is fixed where it would have stood, because the text's scroll area can be too low for it. */
	.progress :global(.frame > .popover) {
		position: fixed;
		inset: auto;
		margin-top: 2.25rem;
		color: var(--ink);
	}
</style>
