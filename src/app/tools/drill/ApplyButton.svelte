<!-- @component A button that applies patches to the stack file, or reverts them. -->
<script lang="ts">
	import type { Patch } from '../../../core/drill/patches/patch.ts';
	import { firstClick } from '../../ui/dom/first-click.ts';
	import { patchAction } from './apply-patch.ts';
	import type { ShownReport } from './shown-report.ts';

	let { patches, shown }: { patches: readonly Patch[]; shown: ShownReport } = $props();
	let t = $derived(shown.texts.drillPage);
	let offer = $derived(patchAction(patches, shown.text, shown.source.text, shown.report));
	let isAll = $derived(patches.length > 1);
	let label = $derived(offer?.isApplied ? (isAll ? t.undoAll : t.undo) : isAll ? t.applyAll : t.apply);
</script>

<div>
	<button
		class={['button small', { primary: offer?.isApplied === false }]}
		aria-disabled={!offer}
		aria-label={isAll ? undefined : t.ofPatch(label, patches[0]!.service)}
		onclick={firstClick(() => offer && shown.write(offer.text))}
	>
		{label}
	</button>
	<span role="status">{offer ? (offer.isApplied ? t.applied : '') : t.editedSince}</span>
</div>

<style>
	div {
		display: flex;
		align-items: center;
		gap: 0.625rem;
		color: var(--ink-2);
	}

	button {
		flex: none;
	}
</style>
