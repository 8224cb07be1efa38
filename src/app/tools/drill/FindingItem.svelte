<!--
	@component Shows one finding of the fire drill, with the relevant lines of the stack file, its assumptions and a
	suggested fix.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import { sentencesOf } from '../../../core/drill/output/describe.ts';
	import { excerptOf } from '../../../core/drill/output/excerpts.ts';
	import { patchFor } from '../../../core/drill/patches/patch.ts';
	import { isSuggestion } from '../../../core/drill/patches/suggestion.ts';
	import type { Finding } from '../../../core/drill/report.ts';
	import { isEmbedded } from '../../page/routing/address.ts';
	import { writeRoute } from '../../page/routing/route.ts';
	import { useApp } from '../../page/state/app-state.svelte.ts';
	import { movedLine } from './moved-line.ts';
	import Remedy from './Remedy.svelte';
	import Rows from './Rows.svelte';
	import TextWithCode from './TextWithCode.svelte';
	import type { ShownReport } from './shown-report.ts';
	import TestMark from './TestMark.svelte';
	import WatchButton from './WatchButton.svelte';

	let { found, shown, children }: { found: Finding; shown: ShownReport; children?: Snippet } = $props();
	const { course, settings } = useApp();
	let { report, source, texts } = $derived(shown);
	let { drill, drillPage: t } = $derived(texts);
	let [headline, happened, advice] = $derived(sentencesOf(found, drill));
	let rows = $derived(excerptOf(source, found.line));
	let run = $derived(report.runs.find(({ findings }) => findings.includes(found)));
	let remedy = $derived(patchFor(report.patches, found));
	// The related lesson may be missing, because a site can have its own set of lessons.
	let lesson = $derived(course.lessons.find(({ id }) => id === found.lesson.id));
</script>

<li data-kind={found.kind} data-level={found.level}>
	<div class="head">
		<TestMark mark={found.level} label={drill.marks[found.level]} />
		<h2>
			{#if found.level === 'warning'}<span aria-hidden="true">{t.warning}</span>{/if}
			<TextWithCode text={headline} />
		</h2>
		<div class="buttons">
			<code>{found.kind}</code>
			<button class="button small" onclick={() => shown.showLine(movedLine(found.line, source, shown.text))}
				>{t.line(found.line)}</button
			>
			{#if run}<WatchButton {run} {shown} />{/if}
		</div>
	</div>
	<div class="body">
		<div>
			<p><TextWithCode text={happened} /></p>
			<p class="advice">
				{#if isSuggestion(found, report.patches)}<b>{t.suggestion}</b>{/if}
				<TextWithCode text={advice} />
				{#if lesson}
					<a
						href={(isEmbedded ? './' : '') + writeRoute({ page: 'lesson', lesson: lesson.id, step: found.lesson.step })}
						>{t.lesson(lesson.title[settings.language])}</a
					>
				{/if}
			</p>
			{#each found.restsOn ?? [] as one, i (i)}<p>
					<b>{t.restsOn}</b>
					<TextWithCode text={drill.assumptions[one.guess](one)} />
				</p>{/each}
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
