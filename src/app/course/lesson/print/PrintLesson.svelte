<!--
	@component The print version of a lesson. Each step includes its commands with their output, its questions, its goals
	and its final diagram. Answers and link URLs are listed at the end.
-->
<script lang="ts">
	import { textAttributes } from '../../../../core/locale/language-tags.ts';
	import { printedAnswer } from '../../../../core/lesson/questions/printed-answer.ts';
	import { checksOf } from '../../../../core/lesson/lesson-types.ts';
	import type { Lesson } from '../../../../core/lesson/lesson-types.ts';
	import ProgressCell from '../../../ui/icons/ProgressCell.svelte';
	import Logo from '../../../ui/icons/Logo.svelte';
	import { resultOf } from '../../../simulation/session/command-result.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import PrintFigure from './PrintFigure.svelte';
	import { pageMargins } from './page-margins.ts';
	import { printComponentOf } from './blocks.ts';
	import { numberLinks } from './print-links.ts';
	import { stepEnds } from './step-ends.ts';
	import { runsOf } from '../../../catalog/step-run.ts';

	let { lesson, session }: { lesson: Lesson; session: Session } = $props();
	const settings = useSettings();
	let t = $derived(settings.t.print);
	let paper = $derived.by(() => {
		const targets: string[] = [];
		const steps = lesson.steps.map((step) => ({
			...step,
			blocks: step.blocks.map((block) =>
				block.type === 'html' || block.type === 'note' || block.type === 'turn' || block.type === 'remember'
					? { ...block, html: numberLinks(block.html, targets) }
					: block
			)
		}));
		const answers = lesson.steps.flatMap((step, i) =>
			step.blocks.flatMap((block) =>
				'choices' in block ? [{ number: i + 1, ask: block.ask, right: printedAnswer(block.choices) }] : []
			)
		);
		return { intro: numberLinks(lesson.intro, targets), steps, answers, targets };
	});

	/** Maximum lines of one command's output. */
	const MAX_LINES = 80;

	/** Returns the output of a step's commands, by block index. */
	function outputs(index: number): Map<number, string> {
		const since = session.facts.timeline.moments.find(
			({ kind, text }) => kind === 'step' && text === String(index + 1)
		)?.t;
		if (since === undefined) return new Map();
		const printed = [...runsOf(lesson.steps[index]!, session.facts.cluster.commands, since, session.notes.clicks)].map(
			([block, run]) => {
				const lines = resultOf(session.terminals.outputs, run, settings.language)?.lines ?? [];
				return [block, (lines.length > MAX_LINES ? [...lines.slice(0, MAX_LINES), '…'] : lines).join('\n')] as const;
			}
		);
		return new Map(printed);
	}

	let ends = $derived(stepEnds(session, lesson));
</script>

<svelte:head>
	<!-- Inject a style sheet, because text in the page margins can only be set through CSS. -->
	{@html `<style>${pageMargins(lesson.title)}</style>`}
</svelte:head>

<article class="paper" {...textAttributes(lesson.language)}>
	<header>
		<Logo size={28} />
		<h1>{lesson.title}</h1>
		<p>{lesson.summary}</p>
	</header>
	<div class="prose">{@html paper.intro}</div>
	{#each paper.steps as step, i (step.id)}
		{const printed = $derived(outputs(i))}
		{const end = $derived(ends.get(i + 1))}
		<section class="step">
			<h2><span>{i + 1}. {step.title}</span></h2>
			<div class="body">
				{#each step.blocks as block, n (n)}
					{const Printed = $derived(printComponentOf(block))}
					{#if Printed}<Printed {session} {step} {block} printed={printed.get(n)} />{/if}
				{/each}
				{#each checksOf(step) as check, n (n)}
					<p class="goal"><ProgressCell state="goal" size={15} /><span>{@html check.goal}</span></p>
				{/each}
				{#if end}<PrintFigure of={end} />{/if}
			</div>
		</section>
	{/each}
	{#if paper.answers.length > 0}
		<section class="last">
			<h2>{t.answers}</h2>
			{#each paper.answers as { number, ask, right }, i (i)}
				<div class="answer">
					<p>{number}. {@html ask}</p>
					<p><strong>{@html right.html}</strong> {@html right.because}</p>
				</div>
			{/each}
		</section>
	{/if}
	{#if paper.targets.length > 0}
		<section>
			<h2>{t.links}</h2>
			<ol>
				{#each paper.targets as target (target)}<li>{target}</li>{/each}
			</ol>
		</section>
	{/if}
</article>

<style>
	.paper {
		max-width: 62ch;
		margin: 0 auto;
		font-size: 10.5pt;
		line-height: 1.5;
	}

	header {
		margin-bottom: 14pt;
		padding-bottom: 8pt;
		border-bottom: 1px solid var(--line-2);
	}

	h1 {
		margin-top: 6pt;
		font-size: 20pt;
		font-weight: 650;
		line-height: 1.2;
		letter-spacing: -0.02em;
	}

	h2 {
		margin: 18pt 0 6pt;
		font-size: 13pt;
		font-weight: 650;
		line-height: 1.3;
		break-after: avoid;
	}

	/* Lay each step out as a table, because browsers repeat a table's header (the step's title) on every printed page. */
	.step {
		display: table;
		width: 100%;
		table-layout: fixed;
	}

	.step > h2 {
		display: table-header-group;
		break-inside: avoid;
	}

	.step > h2 > span {
		display: block;
		padding: 18pt 0 6pt;
	}

	.step > .body {
		display: table-row-group;
	}

	section > :global(* + *),
	.body > :global(* + *),
	.paper :global(.prose * + p) {
		margin-top: 6pt;
	}

	.paper :global(.prose :is(.term, .jump)) {
		text-decoration: none;
	}

	.paper :global(:is(.prose code, pre)) {
		font-size: 9.5pt;
	}

	.paper :global(.prose ul) {
		padding-left: 14pt;
		list-style: disc;
	}

	.goal,
	.answer {
		break-inside: avoid;
	}

	section > ol {
		padding-left: 16pt;
		list-style: decimal;
	}

	.goal {
		display: flex;
		gap: 6pt;
		align-items: center;
	}

	.answer + .answer {
		margin-top: 8pt;
	}

	.last {
		break-before: page;
	}
</style>
