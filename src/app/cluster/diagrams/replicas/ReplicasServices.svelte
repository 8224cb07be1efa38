<!--
	@component Lists the services above the nodes, grouped by stack. Shows fewer details when there are many services.
-->
<script lang="ts">
	import type { ReplicasViewModel } from '../../../../core/view/replicas/replicas.ts';
	import { byStack, withoutStack } from '../../../../core/view/stacks.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import ServiceBand from './ServiceBand.svelte';
	import ServiceUpdate from './ServiceUpdate.svelte';
	import { titleWithoutServices } from '../frame/without-services.ts';

	interface Props {
		view: ReplicasViewModel;
		texts: ClusterTexts;
		/** The level of detail. 'least' only shows the names and replica counts of the first few services. */
		detail: 'most' | 'less' | 'least';
		/** ID prefix of the diagram's SVG patterns (see Patterns.svelte). */
		patterns?: string;
	}

	/**
	 * Maximum number of services that fit at each level of detail. With more services, each shows only its name and
	 * replica count.
	 */
	const FEW = { most: 3, less: 1, least: 2 };

	let { view, texts, detail, patterns = '' }: Props = $props();
	let t = $derived(texts.replicas);
	let peek = $derived(detail === 'least');
	let isFew = $derived(view.services.length <= FEW[detail]);
	let updated = $derived(peek ? [] : view.services.filter(({ update }) => update));
	let groups = $derived(peek ? [{ stack: '', services: view.services.slice(0, FEW.least) }] : byStack(view.services));
</script>

<div class="services" class:peek>
	{#if view.isOld && !peek}<p class="old page-sized">{t.old}</p>{/if}
	{#each view.services.length > 0 ? groups : [] as { stack, services } (stack)}
		<div class="group" class:stack role={stack ? 'group' : undefined} aria-label={stack ? t.ofStack(stack) : undefined}>
			{#if stack}<p class="name page-sized" aria-hidden="true">{t.stack} <strong>{stack}</strong></p>{/if}
			{#each services as band (band.id)}
				<ServiceBand
					{band}
					name={peek ? band.shortName : withoutStack(band)}
					{texts}
					{patterns}
					brief={!isFew}
					{peek}
				/>
			{/each}
		</div>
	{:else}
		{#if view.inSwarm || view.abandoned.length > 0 || view.columns.length > 1}
			<p class="none page-sized">
				<strong>{titleWithoutServices(view, t)}</strong>{#if view.inSwarm && detail === 'most'}<span
						>{t.noServices.text}</span
					>{/if}
			</p>
		{/if}
	{/each}
	<!-- Updates get their own rows, so that the services above don't move when an update starts. -->
	{#each updated as band (band.id)}
		<ServiceUpdate
			{band}
			update={band.update!}
			{texts}
			brief={updated.length > 2 || (!isFew && detail !== 'most')}
			isNamed={view.services.length > 1}
		/>
	{/each}
</div>

<style>
	.services,
	.group,
	.none {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0 1.25rem;
		min-width: 0;
	}

	.services {
		flex: 1 1 12rem;
		gap: 0.1875rem 1rem;
	}

	.peek .group {
		column-gap: 0.75rem;
	}

	.stack {
		column-gap: 1rem;
		padding: 0 0.625rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
	}

	.name {
		color: var(--ink-2);
		line-height: 1.25;
		overflow-wrap: anywhere;
	}

	.name strong {
		color: var(--ink);
		font: 600 0.84375rem/1.25 var(--mono);
	}

	.old {
		flex-basis: 100%;
		color: var(--ink-2);
	}

	.none {
		column-gap: 0.625rem;
		min-height: 1.625rem;
	}

	.none strong {
		font-weight: 600;
	}

	.none span {
		color: var(--ink-2);
	}

	.peek .none {
		min-height: 1.25rem;
		font-size: 0.71875rem;
	}
</style>
