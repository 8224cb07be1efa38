<!-- @component Lists the fire drill's completed tests and their outcomes. -->
<script lang="ts">
	import { runStatusOf, outcomeOf } from '../../../core/drill/output/describe.ts';
	import TextWithCode from './TextWithCode.svelte';
	import type { ShownReport } from './shown-report.ts';
	import TestMark from './TestMark.svelte';
	import VisitStrip from './VisitStrip.svelte';
	import WatchButton from './WatchButton.svelte';

	let { shown }: { shown: ShownReport } = $props();
	let { drill, drillPage: t } = $derived(shown.texts);
</script>

<p>{t.sameFinding}</p>
<div class="row-of head" aria-hidden="true">
	<span class="did">{t.did}</span><span class="happened">{t.happened}</span><span class="visits">{t.visitors}</span>
</div>
<ol aria-label={t.tests}>
	{#each shown.report.runs as run, i (i)}
		{const { served, failed, strip } = $derived(run.visits)}
		{const headlines = $derived(new Set(run.findings.map((found) => drill.findings[found.cause](found)[0])))}
		<li class="row-of" data-test="{run.type} {run.service}">
			<TestMark mark={runStatusOf(run)} label={drill.marks[runStatusOf(run)]} />
			<p class="did"><TextWithCode text={drill.tests[run.type](run.service)} /></p>
			<p class="happened"><TextWithCode text={drill.sentences([outcomeOf(run, drill), ...headlines])} /></p>
			<div class="visits">
				{#if strip.length > 0}<VisitStrip {strip} label={t.served(served, failed)} />{/if}
			</div>
			<div class="watching"><WatchButton {run} {shown} /></div>
		</li>
	{/each}
</ol>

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
		padding-bottom: 0.375rem;
		color: var(--ink-3);
		font-size: 0.78125rem;
		font-weight: 500;
	}

	.did {
		grid-area: did;
	}

	.happened {
		grid-area: happened;
	}

	.visits {
		grid-area: visits;
	}

	li .visits {
		padding-top: 0.1875rem;
	}

	.watching {
		grid-area: watch;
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
