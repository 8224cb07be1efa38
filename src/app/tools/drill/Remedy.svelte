<!-- @component Shows the patch for a finding, and the test results before and after applying it. -->
<script lang="ts">
	import { changedRows } from '../../../core/drill/output/excerpts.ts';
	import { byUrgency } from '../../../core/drill/output/urgency.ts';
	import type { Patch, Proof } from '../../../core/drill/patches/patch.ts';
	import ApplyButton from './ApplyButton.svelte';
	import Figure from './Figure.svelte';
	import Collapsible from './Collapsible.svelte';
	import { rolloutOf } from './pictures.ts';
	import Rows from './Rows.svelte';
	import TextWithCode from './TextWithCode.svelte';
	import type { ShownReport } from './shown-report.ts';
	import WatchButton from './WatchButton.svelte';

	let { patch, proof, shown }: { patch: Patch; proof: Proof; shown: ShownReport } = $props();
	let { report, source, texts } = $derived(shown);
	let t = $derived(texts.drillPage);
	/** One patch can fix several findings. Its diff is only shown with the first of them. */
	let isFirst = $derived(byUrgency(patch.proofs.map(({ finding }) => finding))[0] === proof.finding);
	let service = $derived(patch.service);
</script>

<div class="remedy" data-patch={isFirst ? service : undefined}>
	<p>
		<strong><TextWithCode text={isFirst ? t.patch(service) : t.samePatch(service)} /></strong>
		<TextWithCode text={texts.drill.proof(proof)} />
	</p>
	{#if isFirst}
		{#each changedRows([source], patch.sources) as { name, rows } (name)}<Rows {rows} />{/each}
		<ApplyButton patches={[patch]} {shown} />
	{/if}
	<Collapsible
		within={source}
		name="{service} {proof.finding.cause}"
		title={t.beforeAndAfter}
		startsOpen={isFirst && report.patches[0] === patch}
	>
		<div class="pair">
			{#each ['before', 'after'] as const as when (when)}
				{const run = $derived(proof[when])}
				<Figure name="rollout" title={t[when]} view={rolloutOf(run, service, source.text)} {texts}>
					<WatchButton {run} {shown} />
				</Figure>
			{/each}
		</div>
	</Collapsible>
</div>

<style>
	.remedy {
		display: grid;
		grid-template-columns: minmax(0, 1fr);
		gap: 0.375rem;
	}

	strong {
		color: var(--ok-ink);
		font-weight: 650;
	}

	.pair {
		display: grid;
		grid-template-columns: repeat(auto-fit, minmax(min(100%, 26rem), 1fr));
		gap: 0.75rem;
	}
</style>
