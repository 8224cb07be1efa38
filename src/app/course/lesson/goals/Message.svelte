<!-- @component The one message below a step's goals, with at most one button. `core/lesson/guide/findings.ts` chooses it. -->
<script lang="ts">
	import { tiePunctuation } from '../../../../common/tie-punctuation.ts';
	import { isAboutGoal, isObstacle, type GuideFinding } from '../../../../core/lesson/guide/finding.ts';
	import { AUTOPLAY } from '../../../simulation/autoplay/lazy.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import { firstClick } from '../../../ui/dom/first-click.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import { OBSTACLE, TESTING } from '../lazy.ts';
	import GoalNote from './GoalNote.svelte';
	import { messageHtml, moreHelp } from './message-html.ts';

	interface Props {
		session: Session;
		finding: GuideFinding | undefined;
		/** The sentence that says that the step is complete, or '' if it isn't to be shown. */
		done: string;
	}

	let { session, finding, done }: Props = $props();
	const { settings, lessonNav, workspace } = useApp();
	const { guide } = lessonNav;
	let t = $derived(settings.t.goals);
	let html = $derived(tiePunctuation(messageHtml(finding, session, lessonNav, t)));
	let more = $derived(moreHelp(finding, session, { lessonNav, workspace }));
	/** An obstacle waits until a test's film is closed, because it would replace the film's list. */
	let obstacleView = $derived(isObstacle(finding) && !workspace.testShow ? OBSTACLE.current : undefined);
	let testing = $derived(guide.hasTests || session.facts.isCopy ? TESTING.current : undefined);

	/** Keeps the focus nearby, because the button is about to be removed. */
	const keepFocus = (): void => document.querySelector<HTMLElement>('#lesson')?.focus({ preventScroll: true });

	async function runOffered(): Promise<void> {
		const { offered } = guide;
		keepFocus();
		await (await AUTOPLAY.request()).typeActions(session, offered);
	}

	function open(what: 'onHint' | 'onCompare'): void {
		keepFocus();
		workspace[what]?.();
	}
</script>

{#snippet hint()}
	<button class="jump" onclick={firstClick(() => open('onHint'))}>{settings.t.step.hint}</button>
{/snippet}

{#if testing && !obstacleView}<testing.TestStatus {session} />{/if}
{#if isObstacle(finding)}
	{#if obstacleView}<obstacleView.Obstacle {session} obstacle={finding} />{/if}
{:else if finding?.kind === 'done' && done}
	<p class="reached"><Icon name="check" size={18} />{done}</p>
{:else if html && isAboutGoal(finding)}
	<GoalNote>
		{@html html}
		{#if finding?.kind === 'hint'}{@render hint()}{/if}
	</GoalNote>
{:else if html}
	<p class="todo">
		<Icon name={finding?.kind === 'question' ? 'flag' : 'chevron-right'} size={18} />
		<span>
			{@html html}
			{#if finding?.kind === 'left'}
				<button class="jump" onclick={firstClick(() => void runOffered())}>
					{t.todo.runLeft(guide.offered.length)}
				</button>
			{/if}
		</span>
	</p>
{/if}
{#if more}
	<GoalNote>
		{@html tiePunctuation(more.html)}
		{#if more.offer === 'compare'}
			<button class="jump" data-offer onclick={firstClick(() => open('onCompare'))}>{t.compare}</button>
		{:else if more.offer === 'hint'}{@render hint()}
		{:else}{t.moreHelp}{/if}
	</GoalNote>
{/if}

<style>
	.reached,
	.todo {
		display: grid;
		grid-template-columns: 20px minmax(0, 1fr);
		gap: 0.625rem;
		font-size: 0.875rem;
		line-height: 1.45;
	}

	p > :global(svg) {
		margin: 1px;
	}

	.reached {
		color: var(--ok-ink);
		font-weight: 600;
	}
</style>
