<!-- @component Reveals a step's hints one at a time, and then its solution line by line. -->
<script lang="ts">
	import type { Attempt } from '../../../../core/lesson/lesson-types.ts';
	import { firstClick } from '../../../ui/dom/first-click.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import ProgressCell from '../../../ui/icons/ProgressCell.svelte';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import Command from '../commands/Command.svelte';
	import FaultCommand from '../commands/FaultCommand.svelte';
	import { injectionOf } from '../commands/injection.ts';
	import { FILE_CARDS } from '../lazy.ts';
	import { isSameCommand } from '../../../../core/lesson/script/same-command.ts';
	import { useLessonText } from '../lesson-text.ts';

	interface Props {
		session: Session;
		step: string;
		/** HTML of each hint. */
		hints: readonly string[];
		solution: Attempt | undefined;
		/** True if the solution isn't already visible in the step's text. A button after the last hint then offers it. */
		isSecret: boolean;
		/** The virtual time at which the learner entered the step. */
		since: number;
		shown: number;
		lines: number;
		onmore: () => void;
		online: () => void;
	}

	let { session, step, hints, solution, isSecret, since, shown, lines, onmore, online }: Props = $props();
	const ownText = useLessonText();
	const { settings, course } = useApp();
	let t = $derived(settings.t.hint);
	let commands = $derived(solution?.actions.filter((action) => action.type !== 'wait') ?? []);

	let runs = $derived.by(() => {
		return commands.map((action) => {
			if (action.type !== 'command') return undefined;
			const { node, text } = action;
			const run = session.facts.cluster.commands.findLast(
				(c) => c.at >= since && c.machine === node && isSameCommand(c.line, text)
			);
			return run && { ...run };
		});
	});
	/** Returns true if a hint contains a link that highlights part of a diagram. */
	const pointsAtDiagram = (html: string): boolean => html.includes('data-points-at');
</script>

<div class="ladder">
	{#each hints.slice(0, shown) as html, i (i)}
		<div class="note hint">
			<Icon name={pointsAtDiagram(html) ? 'eye' : 'hint'} size={18} />
			<div>
				<strong>{pointsAtDiagram(html) ? t.where(i + 1) : t.title(i + 1)}</strong>
				<div class="text" {...ownText()}>{@html html}</div>
			</div>
		</div>
	{/each}
	{#if lines > 0}
		<div class="solution">
			<p class="head">
				{t.solutionLine(Math.min(lines, commands.length), commands.length)}
				<span><ProgressCell state="assisted" size={14} />{t.assisted}</span>
			</p>
			{#each commands.slice(0, lines) as action, i (i)}
				<div class="line">
					{#if action.type === 'fault'}
						<FaultCommand
							{session}
							text={action.text}
							done={injectionOf(action.text, session.facts.timeline.moments, since)}
						/>
					{:else if action.type === 'command'}
						{const { node, text, typed, refusal } = $derived(action)}
						<Command {session} id={`${step}/solution/${i}`} {node} {text} {refusal} typedLines={typed} run={runs[i]} />
					{:else}
						{const cards = $derived(FILE_CARDS.current)}
						{#if cards}<cards.FileChangeCard {session} change={action} />{/if}
					{/if}
				</div>
			{/each}
			{#if lines < commands.length}<button class="button small" onclick={firstClick(online)}>{t.nextLine}</button>{/if}
		</div>
	{:else if shown < hints.length}
		<button class="button small more" onclick={firstClick(onmore)}>{t.more}</button>
	{:else if isSecret && commands.length > 0}
		<div class="offer">
			<button class="button small" onclick={firstClick(online)}>{t.showSolution}</button>
			<span>
				{course.seedOf(session.initial?.lesson?.id ?? '') !== undefined
					? settings.t.step.stuck.noPoints
					: t.assistedBefore}
			</span>
		</div>
	{/if}
</div>

<style>
	.ladder {
		display: grid;
		gap: 0.5rem;
		grid-template-columns: minmax(0, 1fr);
		margin-top: 1rem;
	}

	.text {
		color: var(--ink-2);
	}

	strong {
		color: var(--ink);
		font-weight: 600;
	}

	.solution {
		display: grid;
		gap: 0.5rem;
		justify-items: start;
		padding: 0.75rem;
		border: 1px dashed var(--line-2);
		border-radius: 6px;
	}

	.line {
		width: 100%;
	}

	.head {
		display: flex;
		flex-wrap: wrap;
		justify-content: space-between;
		gap: 0.25rem 1rem;
		width: 100%;
		color: var(--ink-2);
	}

	.head span {
		display: flex;
		align-items: center;
		gap: 0.375rem;
	}

	.more {
		justify-self: start;
	}

	.offer {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.375rem 0.75rem;
		color: var(--ink-2);
		font-size: 0.78125rem;
	}
</style>
