<!--
	@component Lists a file's problems. Until it's opened, it shows two lines of the first one, which is announced to
	screen readers whenever it changes.
-->
<script lang="ts">
	import Icon from '../ui/icons/Icon.svelte';
	import { sentenceOf, type Problem } from './problems.ts';
	import { useEditorTexts } from './texts.ts';

	interface Props {
		problems: readonly Problem[];
		/** True if the file was validated as a stack file. */
		isStack: boolean;
		onchoose: (problem: Problem) => void;
		onreplace: (problem: Problem) => void;
	}

	let { problems, isStack, onchoose, onreplace }: Props = $props();
	const texts = useEditorTexts();
	let t = $derived(texts());
	let isOpen = $state(false);
	let spoken = $derived.by(() => {
		const [first] = problems;
		if (!first) return isStack ? t.noProblems : '';
		return t.spoken(`${t.at(t.levels[first.level], first.line)} ${sentenceOf(first)}`, problems.length - 1);
	});
</script>

<p class="visually-hidden" role="status">{spoken}</p>
{#if problems.length > 0}
	<div class={['notes', { open: isOpen }]}>
		<ul class="problems" aria-label={t.problems}>
			{#each isOpen ? problems : problems.slice(0, 1) as problem, i (i)}
				<li>
					<button type="button" class="problem" onclick={() => onchoose(problem)}>
						<span>
							<b class={{ error: problem.level === 'error' }}>{t.at(t.levels[problem.level], problem.line)}</b>
							{#if problem.docker}<samp lang="en">{problem.docker}</samp>{/if}
							{problem.text}
						</span>
					</button>
					{#if problem.odd}
						<button type="button" class="button small" onclick={() => onreplace(problem)}>{t.replace}</button>
					{/if}
				</li>
			{/each}
		</ul>
		<button
			type="button"
			class="button ghost small opens"
			aria-expanded={isOpen}
			aria-label={t.allProblems(problems.length)}
			title={t.allProblems(problems.length)}
			onclick={() => (isOpen = !isOpen)}
		>
			{#if problems.length > 1 && !isOpen}+{problems.length - 1}{/if}<Icon name="chevron-down" size={14} />
		</button>
	</div>
{/if}

<style>
	.notes {
		display: flex;
		flex: none;
		max-height: 45%;
		border-top: 1px solid var(--line);
		background: var(--panel);
	}

	.problems {
		flex: 1;
		min-width: 0;
		overflow-y: auto;
	}

	.notes:not(.open) span {
		display: -webkit-box;
		overflow: hidden;
		-webkit-box-orient: vertical;
		-webkit-line-clamp: 2;
		line-clamp: 2;
	}

	.button.opens {
		align-self: end;
		gap: 0.125rem;
		min-width: var(--hit);
		margin: 0.25rem 0.25rem 0.25rem 0;
		padding: 0 0.375rem;
	}

	.notes:not(.open) .opens :global(svg) {
		rotate: 180deg;
	}

	li {
		display: flex;
		align-items: center;
	}

	.problem {
		flex: 1;
		min-width: 0;
		min-height: 1.5rem;
		padding: 0.25rem 0.75rem;
		color: var(--ink-2);
		font-size: 0.78125rem;
		font-weight: 400;
		line-height: 1.4;
		overflow-wrap: anywhere;
	}

	.problem:hover {
		background: var(--hover);
	}

	.problem:focus-visible {
		outline-offset: -2px;
	}

	b {
		font-weight: 600;
	}

	.error {
		color: var(--bad-ink);
	}

	samp {
		color: var(--ink);
	}

	.button {
		flex: none;
		margin: 0.25rem 0.5rem;
	}
</style>
