<!--
	@component Shows the fire drill's findings and a diagram of the stack. Accepted findings, tests and assumptions are
	in collapsed sections.
-->
<script lang="ts">
	import { patchFor } from '../../../core/drill/patches/patch.ts';
	import { acceptedOf, findingsOf, type DrillFinding } from '../../../core/drill/report.ts';
	import { grouped, warningKey } from '../../../core/drill/output/same-warnings.ts';
	import { remarksOf } from '../../../core/drill/output/say-once.ts';
	import { byUrgency } from '../../../core/drill/output/urgency.ts';
	import ApplyButton from './ApplyButton.svelte';
	import Collapsible from './Collapsible.svelte';
	import FindingItem from './FindingItem.svelte';
	import TextWithCode from './TextWithCode.svelte';
	import type { ShownReport } from './shown-report.ts';
	import StackFigure from './StackFigure.svelte';
	import Tests from './Tests.svelte';
	import { countsOf } from './verdict.ts';

	let { shown }: { shown: ShownReport } = $props();
	let { report, source, texts } = $derived(shown);
	let { drill, drillPage: t } = $derived(texts);
	let { runs, patches, patched, assumptions } = $derived(report);
	let findings = $derived(byUrgency(findingsOf(report)));
	let accepted = $derived(acceptedOf(report));
	/** Collapse the findings about ignored keys, because a file written for Docker Compose can have dozens of them. */
	let ignored = $derived.by(() => {
		const all = findings.filter((found) => found.cause === 'ignored' && !patchFor(patches, found));
		return all.length > 2 ? all : [];
	});

	/** Returns a stable list key for a finding, so that the focus stays in place when new findings are inserted. */
	const keyOf = ({ cause, service, line, name, detail }: DrillFinding): string =>
		[cause, service, line, name, detail].join();
	/**
	 * Groups identical warnings about different services. Findings that have a patch stay separate, so that the patch is
	 * always visible.
	 */
	const groupsOf = (all: readonly DrillFinding[], folds: boolean) =>
		grouped([...new Map(all.map((found) => [keyOf(found), found])).values()], (found) =>
			folds && !patchFor(patches, found) ? warningKey(found) : found
		);
</script>

{#snippet list(all: readonly DrillFinding[], folds = false)}
	{const groups = $derived(groupsOf(all, folds))}
	{const remarks = $derived(
		remarksOf(
			groups.map(([first]) => first),
			drill
		)
	)}
	{#if all.length > 0}<ol>
			{#each groups as [found, ...others], i (keyOf(found))}
				<FindingItem
					{found}
					{shown}
					remarks={remarks.get(found) ?? []}
					isMostUrgent={folds && i === 0 && groups.length > 1 && !shown.isRunning}
				>
					{#if others.length > 0}
						<div class="others">
							<Collapsible
								within={source}
								name={keyOf(found)}
								title={t.sameWarning(others.map(({ service }) => service))}
							>
								{@render list(others)}
							</Collapsible>
						</div>
					{/if}
				</FindingItem>
			{/each}
		</ol>{/if}
{/snippet}

{#if patched}
	<div class="all">
		<p>{t.leaves(patches.length, t.counts(...countsOf(patched.findings)))}</p>
		{#if patches.length > 1}<ApplyButton {patches} {shown} />{/if}
	</div>
{/if}
{@render list(
	findings.filter((found) => !ignored.includes(found)),
	true
)}
{#if ignored.length > 0}
	<Collapsible within={source} name="ignored" title={t.counted(t.ignored, ignored.length)}>
		{@render list(ignored)}
	</Collapsible>
{/if}
{#if runs.length > 0 && !shown.isRunning}<div class="part"><StackFigure {shown} {findings} /></div>{/if}
<div class="part">
	{#if accepted.length > 0}
		<Collapsible within={source} name="accepted" title={t.counted(t.accepted, accepted.length)}>
			{@render list(accepted)}
		</Collapsible>
	{/if}
	{#if runs.length > 0}
		<Collapsible within={source} name="tests" title={t.counted(t.tests, runs.length)}><Tests {shown} /></Collapsible>
		<Collapsible within={source} name="assumed" title={t.counted(drill.assumed, assumptions.length + 1)}>
			<ul>
				<li>{drill.swarm(report.swarm)}</li>
				{#each assumptions as one, i (i)}<li><TextWithCode text={drill.assumptions[one.guess](one)} /></li>{/each}
			</ul>
		</Collapsible>
	{/if}
</div>

<style>
	.all {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.375rem 0.75rem;
	}

	ol {
		margin-top: 0.75rem;
		border-top: 1px solid var(--line);
	}

	.others {
		margin-left: 1.625rem;
	}

	.part {
		margin-top: 1rem;
	}

	ul {
		display: grid;
		gap: 0.25rem;
		padding-left: 1.125rem;
		color: var(--ink-2);
		list-style: disc;
	}
</style>
