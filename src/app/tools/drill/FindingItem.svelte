<!--
	@component Shows one finding of the fire drill, with the relevant lines of the stack file, its assumptions and a
	suggested fix.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import { inLanguage } from '../../../core/locale/languages.ts';
	import { excerptOf } from '../../../core/drill/output/excerpts.ts';
	import type { Remark } from '../../../core/drill/output/say-once.ts';
	import { patchFor } from '../../../core/drill/patches/patch.ts';
	import { isSuggestion } from '../../../core/drill/patches/suggestion.ts';
	import type { DrillFinding } from '../../../core/drill/report.ts';
	import { isEmbedded } from '../../routing/address.ts';
	import { writeRoute } from '../../routing/route.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import Collapsible from './Collapsible.svelte';
	import { movedLine } from './moved-line.ts';
	import Remedy from './Remedy.svelte';
	import Rows from './Rows.svelte';
	import TextWithCode from './TextWithCode.svelte';
	import type { ShownReport } from './shown-report.ts';
	import TestMark from './TestMark.svelte';
	import WatchButton from './WatchButton.svelte';

	interface Props {
		found: DrillFinding;
		shown: ShownReport;
		remarks: readonly Remark[];
		isMostUrgent: boolean;
		children?: Snippet;
	}

	let { found, shown, remarks, isMostUrgent, children }: Props = $props();
	const { course, settings } = useApp();
	let { report, source, texts } = $derived(shown);
	let { drill, drillPage: t } = $derived(texts);
	let [headline, happened] = $derived(drill.findings[found.cause](found));
	let hasNewCondition = $derived(remarks.some(({ type, first }) => type === 'condition' && first === found));
	/** The remarks to collapse, because an earlier finding shows them. Advice stays if a new condition refers to it. */
	let repeated = $derived(
		remarks.filter(({ type, first }) => first !== found && !(type === 'advice' && hasNewCondition))
	);
	let rows = $derived(excerptOf(source, found.line));
	let run = $derived(report.runs.find(({ findings }) => findings.includes(found)));
	let remedy = $derived(patchFor(report.patches, found));
	// The related lesson may be missing, because a site can have its own set of lessons.
	let lesson = $derived(course.lessons.find(({ id }) => id === found.lesson.id));
</script>

{#snippet paragraphs(some: readonly Remark[])}
	{const advice = $derived(some.filter(({ type }) => type !== 'assumption'))}
	{#if advice.length > 0}
		<p class="advice">
			{#if isSuggestion(found, report.patches)}<b>{t.suggestion}</b>{/if}
			<TextWithCode text={drill.sentences(advice.map(({ text }) => text))} />
		</p>
	{/if}
	{#each some.filter(({ type }) => type === 'assumption') as { text } (text)}
		<p><b>{t.restsOn}</b> <TextWithCode {text} /></p>
	{/each}
{/snippet}

<li data-kind={found.kind} data-level={found.level}>
	{#if isMostUrgent}<p class="start">{drill.startHere[found.level]}</p>{/if}
	<div class="head">
		<TestMark mark={found.level} label={drill.marks[found.level]} />
		<h2>
			{#if found.level === 'warning'}<span aria-hidden="true">{t.warning}</span>{/if}
			<TextWithCode text={headline} />
		</h2>
		<div class="buttons">
			<code>{found.kind}</code>
			<button class="button small" onclick={() => shown.showLine(movedLine(found.line, source, shown.text))}>
				{t.line(found.line)}
			</button>
			{#if run}<WatchButton {run} {shown} />{/if}
		</div>
	</div>
	<div class="body">
		<div>
			<p><TextWithCode text={happened} /></p>
			{@render paragraphs(remarks.filter((one) => !repeated.includes(one)))}
			{#if repeated.length > 0}
				<Collapsible
					within={source}
					name="repeated {found.cause} {found.service} {found.line}"
					title={t.asAbove([...new Set(repeated.map(({ type }) => type))])}
				>
					{@render paragraphs(repeated)}
				</Collapsible>
			{/if}
			{#if lesson}
				<p class="advice">
					<a
						href={(isEmbedded ? './' : '') + writeRoute({ page: 'lesson', lesson: lesson.id, step: found.lesson.step })}
					>
						{t.lesson(inLanguage(lesson.title, settings.lessonLanguage))}
					</a>
				</p>
			{/if}
			{#if found.accepted}<p><b>{t.reason}</b> {found.accepted}</p>{/if}
		</div>
		{#if rows.length > 0}<Rows {rows} />{/if}
	</div>
	{#if remedy}<div class="body"><Remedy {...remedy} {shown} /></div>{/if}
	{@render children?.()}
</li>

<style>
	li {
		padding: 0.75rem 0;
		border-bottom: 1px solid var(--line);
	}

	.start {
		margin-bottom: 0.375rem;
		font-weight: 650;
	}

	.head,
	.buttons {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.25rem 0.5rem;
	}

	h2 {
		flex: 1 1 15rem;
		font-size: 0.9375rem;
		font-weight: 650;
	}

	h2 span {
		font-weight: 400;
	}

	code {
		color: var(--ink-2);
		font-size: 0.75rem;
	}

	.body {
		display: grid;
		grid-template-columns: repeat(auto-fit, minmax(min(100%, 22rem), 1fr));
		align-items: start;
		gap: 0.5rem 0.75rem;
		margin: 0.5rem 0 0 1.625rem;
	}

	.advice {
		color: var(--ink-2);
	}

	b {
		font-weight: 600;
	}

	a {
		text-decoration: underline;
	}

	@media (max-width: 799.98px) {
		.body {
			margin-left: 0;
		}
	}
</style>
