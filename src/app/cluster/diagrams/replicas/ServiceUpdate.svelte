<!--
	@component Shows the progress of a service update: the desired version, and each replica's current version. Brackets
	mark the replicas that are being updated.
-->
<script lang="ts">
	import type { ServiceBand, UpdateProgress } from '../../../../core/view/replicas/replicas.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import { serviceStyle } from '../glyphs/service-style.ts';

	interface Props {
		band: ServiceBand;
		update: UpdateProgress;
		texts: ClusterTexts;
		/** True to omit the update's settings and the replicas' versions, to save space. */
		brief: boolean;
		/** True to show the service's name, which is only needed if there are several services. */
		isNamed: boolean;
	}

	/** Maximum number of replicas for which individual version tags are shown. */
	const MAX_VERSIONS = 24;

	let { band, update, texts, brief, isNamed }: Props = $props();
	let t = $derived(texts.replicas);
	let versioned = $derived(
		!brief && band.slots.length <= MAX_VERSIONS && band.slots.some(({ version }) => version !== '')
	);
	let tagWidth = $derived(
		9 + 7 * Math.max(2, ...band.slots.flatMap(({ version, wantedVersion }) => [version.length, wantedVersion.length]))
	);
</script>

{#snippet tag(version: string)}
	<rect x=".6" y="4.5" width={tagWidth - 1.2} height="16" rx="3" /><text x={tagWidth / 2} y="16.4">{version}</text>
{/snippet}

<div
	class="update page-sized"
	class:paused={update.state.endsWith('paused')}
	style:--soft={serviceStyle(band.order).soft}
	data-update={band.name}
>
	<p>
		{#if isNamed}<strong>{band.shortName}</strong>{' '}{/if}<span class="what state"
			>{t.updating(brief ? { ...update, image: '', config: undefined } : update)}</span
		>
	</p>
	{#if versioned}
		<div class="group">
			<span class="head">{t.desired}</span>
			<span class="what">{band.wanted} ×</span>
			<svg class="tag newest" width={tagWidth} height="26" aria-hidden="true"
				>{@render tag(band.slots[0]!.wantedVersion)}</svg
			>
		</div>
		<div class="group">
			<span class="head">{t.actual}</span>
			{#each band.slots as slot (slot.key)}
				<svg
					class="tag"
					class:newest={slot.isUpdated}
					class:coming={slot.state !== 'running' || slot.version === ''}
					data-slot={slot.key}
					width={tagWidth}
					height="26"
					aria-hidden="true"
				>
					{@render tag(slot.version || '–')}
					{#if slot.underWay}<path class="bracket" d="M.7 22.5v2.5h{tagWidth - 1.4}v-2.5" />{/if}
				</svg>
			{/each}
		</div>
	{/if}
	<span class="progress">{t.progress(update, band.wanted)}</span>
	{#if versioned && band.slots[0]!.wantedVersion.includes(' #')}<span class="what">{t.numbered}</span>{/if}
</div>

<style>
	.update {
		display: flex;
		flex: 1 1 100%;
		flex-wrap: wrap;
		align-items: center;
		gap: 0 0.75rem;
		min-width: 0;
		line-height: 1.35;
	}

	strong {
		font: 600 0.84375rem/1.25 var(--mono);
		overflow-wrap: anywhere;
	}

	.what {
		overflow-wrap: anywhere;
		color: var(--ink-2);
	}

	.progress {
		color: var(--ink);
		font-weight: 600;
	}

	.head {
		margin-right: 0.25rem;
		font-size: 0.78125rem;
		font-weight: 600;
	}

	/* Keep each row of version tags together with its heading. */
	.group {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0 0.1875rem;
	}

	.paused .state {
		color: var(--bad-ink);
		font-weight: 600;
	}

	.paused .progress {
		color: var(--ink-2);
		font-weight: inherit;
	}

	.tag rect {
		fill: var(--soft);
		stroke: var(--ink);
		stroke-width: 1.1;
	}

	.tag text {
		fill: var(--ink);
		font: 600 11px/1 var(--mono);
		text-anchor: middle;
	}

	.tag.newest rect {
		fill: var(--solid);
		stroke: var(--solid);
	}

	.tag.newest text {
		fill: var(--on-solid);
	}

	.tag.coming rect {
		fill: none;
		stroke-dasharray: 3 2.2;
	}

	.bracket {
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.3;
	}
</style>
