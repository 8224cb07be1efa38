<!-- @component Lists a file's problems. The first problem is announced to screen readers whenever it changes. -->
<script lang="ts">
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
	let spoken = $derived.by(() => {
		const [first] = problems;
		if (!first) return isStack ? t.noProblems : '';
		return t.spoken(`${t.at(t.levels[first.level], first.line)} ${sentenceOf(first)}`, problems.length - 1);
	});
</script>

<p class="visually-hidden" role="status">{spoken}</p>
{#if problems.length > 0}
	<ul class="problems" aria-label={t.problems}>
		{#each problems as problem, i (i)}
			<li>
				<button type="button" class="problem" onclick={() => onchoose(problem)}>
					<b class:error={problem.level === 'error'}>{t.at(t.levels[problem.level], problem.line)}</b>
					{#if problem.docker}<samp lang="en">{problem.docker}</samp>{/if}
					{problem.text}
				</button>
				{#if problem.odd}
					<button type="button" class="button small" onclick={() => onreplace(problem)}>{t.replace}</button>
				{/if}
			</li>
		{/each}
	</ul>
{/if}

<style>
	.problems {
		flex: none;
		max-height: min(30%, 9rem);
		overflow-y: auto;
		border-top: 1px solid var(--line);
		background: var(--panel);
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
