<!-- @component The tests that have ended, what's wrong with the file itself, and what the drill has assumed. -->
<script lang="ts">
	import { markOf, outcomeOf } from '../../../core/drill/describe.ts';
	import type { Report } from '../../../core/drill/report.ts';
	import { firstClick } from '../../ui/dom/first-click.ts';
	import { useApp } from '../../page/state/app-state.svelte.ts';
	import Found from './Found.svelte';
	import Said from './Said.svelte';
	import TestMark from './TestMark.svelte';
	import VisitStrip from './VisitStrip.svelte';
	import { watch } from './watch.ts';
	import type { Words } from './words.ts';

	let { report, words, online }: { report: Report; words: Words; online: (line: number) => void } = $props();
	const app = useApp();
	let { drill, drillPage: t } = $derived(words);
</script>

{#if report.runs.length > 0}
	<div class="row-of head" aria-hidden="true">
		<span class="did">{t.did}</span><span class="happened">{t.happened}</span><span class="visits">{t.visitors}</span>
	</div>
	<ol aria-label={t.tests}>
		{#each report.runs as run, i (i)}
			{@const { served, failed, strip } = run.visits}
			{@const test = drill.tests[run.type](run.service)}
			<li class="row-of" data-test="{run.type} {run.service}">
				<TestMark mark={markOf(run)} label={drill.marks[markOf(run)]} />
				<h2 class="did"><Said text={test} /></h2>
				<div class="happened">
					{#if run.outcome}<p>{outcomeOf(run, drill)}</p>{/if}
					{#each run.findings as found, n (n)}<Found {found} {words} {online} />{/each}
				</div>
				<div class="visits">
					{#if strip.length > 0}<VisitStrip {strip} label={t.served(served, failed)} />{/if}
				</div>
				<button
					class="button small watch"
					aria-label={t.watchThis(test.replaceAll('`', ''))}
					onclick={firstClick(() => void watch(run, app, words))}>{t.watch}</button
				>
			</li>
		{/each}
	</ol>
{/if}
{#if report.fileFindings.length > 0}
	<h2 class="part">{t.inFile}</h2>
	<ul class="file">
		{#each report.fileFindings as found, i (i)}
			<li><TestMark mark={found.level} label={drill.marks[found.level]} /><Found {found} {words} {online} /></li>
		{/each}
	</ul>
{/if}
{#if report.runs.length > 0}
	<h2 class="part">{drill.assumed}</h2>
	<ul class="assumed">
		<li>{drill.swarm(report.swarm)}</li>
		{#each report.assumptions as one, i (i)}<li><Said text={drill.assumptions[one.guess](one)} /></li>{/each}
	</ul>
{/if}

<style>
	.row-of {
		display: grid;
		grid-template: '. did happened visits watch' / 1.125rem minmax(0, 1fr) minmax(0, 2.5fr) 10.5rem 4.25rem;
		align-items: start;
		gap: 0.375rem 0.75rem;
		padding: 0.625rem 0;
		border-bottom: 1px solid var(--line);
	}

	.head {
		margin-top: 1rem;
		padding-bottom: 0.375rem;
		color: var(--ink-3);
		font-size: 0.78125rem;
		font-weight: 500;
	}

	.did {
		grid-area: did;
		font: inherit;
	}

	.happened {
		display: grid;
		grid-area: happened;
		grid-template-columns: minmax(0, 1fr);
		gap: 0.5rem;
	}

	.visits {
		grid-area: visits;
	}

	li .visits {
		padding-top: 0.1875rem;
	}

	.watch {
		grid-area: watch;
	}

	.part {
		margin: 1.75rem 0 0.5rem;
		font-size: 0.9375rem;
		font-weight: 650;
	}

	.file li {
		display: grid;
		grid-template-columns: 1.125rem minmax(0, 1fr);
		gap: 0.75rem;
		padding: 0.25rem 0;
	}

	.assumed {
		padding-left: 1.125rem;
		color: var(--ink-2);
		list-style: disc;
	}

	.assumed li + li {
		margin-top: 0.25rem;
	}

	@media (max-width: 1239.98px) {
		.row-of {
			grid-template: '. did did' '. happened happened' '. visits watch' / 1.125rem minmax(0, 1fr) auto;
		}

		.head {
			display: none;
		}

		.did {
			font-weight: 600;
		}
	}
</style>
