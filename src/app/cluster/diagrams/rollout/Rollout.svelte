<!--
	@component Renders the Rollout diagram as a drawing or as text, with controls for choosing a service and one of its
	rollouts.
-->
<script lang="ts">
	import { untrack } from 'svelte';
	import { rolloutText } from '../../../../languages/narration/rollout-text.ts';
	import { visitorsStrips } from '../../../../core/view/requests/visitors.ts';
	import { rolloutView, type RolloutChoice, type RolloutViewModel } from '../../../../core/view/rollout/rollout.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import type { DiagramProps } from '../diagram.ts';
	import { reuseIfEqual } from '../frame/reuse-unchanged.ts';
	import DrawingOrText from '../frame/DrawingOrText.svelte';
	import { measuredSize } from '../frame/size.svelte.ts';
	import Visitors from '../rows/Visitors.svelte';
	import RolloutDiagram from './RolloutDiagram.svelte';

	let {
		source,
		now,
		speed,
		playing,
		form,
		narrow,
		language,
		subject,
		onpick,
		onmenu,
		onlook,
		presentStep
	}: DiagramProps = $props();
	let texts = $derived(CLUSTER_TEXTS[language].rollout.choose);
	let picked = $state.raw<RolloutChoice & { step: number }>();
	let step = $derived(presentStep?.() ?? source.cluster.step.number);
	/** The user's selection lasts until the next lesson step. After that, the service is selected automatically again. */
	let choice = $derived<RolloutChoice>({ ...(picked && step <= picked.step && picked), subject });
	/**
	 * Real ms between redraws while the simulation is playing. Redraws are throttled because each one changes every bar.
	 */
	const REDRAW_MS = 250;
	let tick = $derived(playing ? Math.floor(now / (REDRAW_MS * speed)) : { now, cluster: source.cluster });
	/** The cluster to draw. Changes inside it don't cause a redraw; `tick` does. */
	let cluster = $derived(source.cluster);
	let before: RolloutViewModel | undefined;
	let view = $derived.by(() => {
		void tick;
		return (before = reuseIfEqual(
			before,
			rolloutView(
				cluster,
				untrack(() => now),
				choice
			)
		));
	});
	let { rollout, services } = $derived(view);
	let hasEpisodes = $derived((rollout?.earlier ?? rollout?.later) !== undefined);
	let hasControls = $derived((form === 'full' || form === 'text') && (services.length > 1 || hasEpisodes));
	let isBeside = $derived(form === 'full' && !narrow);
	/** On phones, put the controls below the chart, because vertical space is scarce. */
	let isBelow = $derived(form === 'full' && narrow);
	const controls = measuredSize(190, 30);
	/** The visitors who arrived after the latest rollout had ended, and so aren't in its chart. Only live diagrams have them. */
	let visitors = $derived.by(() => {
		void tick;
		const isMissing = rollout?.visitors.length === 0 && !rollout.isLive && rollout.later === undefined;
		return isMissing && presentStep && form === 'full' ? visitorsStrips(cluster) : [];
	});
	const strip = measuredSize(390, 0);

	/** Shows the rollout at the time `at`. If that is the latest rollout, the diagram follows new rollouts again. */
	function turnTo(at: number | undefined): void {
		if (at === undefined) return;
		const service = rollout?.service.name;
		const isLatest = rolloutView(cluster, now, { service, at }).rollout?.later === undefined;
		picked = { step, service, at: isLatest ? undefined : at };
	}
</script>

{#snippet choices()}
	{#if hasControls}
		<div class={['episodes recedes', { beside: isBeside }]} {@attach controls.observe}>
			{#if services.length > 1}
				<select
					aria-label={texts.service}
					value={services.find((name) => name === choice.service) ?? ''}
					onchange={({ currentTarget }) => (picked = { step, service: currentTarget.value })}
				>
					<option value="">{texts.automatic}</option>
					{#each services as name (name)}<option value={name}>{name}</option>{/each}
				</select>
			{/if}
			{#if hasEpisodes}
				{#each ['earlier', 'later'] as const as way (way)}
					<button
						type="button"
						title={texts[way]}
						aria-label={texts[way]}
						aria-disabled={rollout?.[way] === undefined}
						onclick={() => turnTo(rollout?.[way])}
					>
						<Icon name={way === 'earlier' ? 'chevron-left' : 'chevron-right'} size={14} />
					</button>
				{/each}
			{/if}
		</div>
	{/if}
{/snippet}

{#if visitors.length > 0}
	<div {@attach strip.observe}>
		<Visitors view={{ visitors }} space={strip.width} texts={CLUSTER_TEXTS[language]} onfocus={onpick} {onmenu} />
	</div>
{/if}
<div class="page">
	{#if !isBelow}{@render choices()}{/if}
	<DrawingOrText {form} {narrow} {onpick} textAlternative={() => rolloutText(view, language)}>
		{#snippet drawn(size)}
			<RolloutDiagram
				{view}
				{size}
				{language}
				{onlook}
				onfocus={onpick}
				beside={hasControls && isBeside ? controls.width : 0}
				above={visitors.length > 0 ? strip.height : 0}
			/>
		{/snippet}
	</DrawingOrText>
	{#if isBelow}{@render choices()}{/if}
</div>

<style>
	.page {
		position: relative;
	}

	.episodes {
		--side: var(--hit);
		display: flex;
		gap: 2px;
		padding: 4px 8px 4px 12px;
		font-size: 12px;
	}

	.beside {
		--side: 24px;
		position: absolute;
		top: 0;
		right: 0;
	}

	select {
		min-width: 0;
		height: var(--side);
		border: 1px solid var(--line);
		border-radius: 4px;
		background: var(--panel);
	}

	button {
		display: grid;
		flex: none;
		place-items: center;
		width: var(--side);
		height: var(--side);
		border-radius: 4px;
	}

	button[aria-disabled='true'] {
		opacity: 0.35;
		cursor: default;
	}

	button[aria-disabled='false']:hover {
		background: var(--hover);
	}

	/* Leave the strip above a phone's lesson to the drawing. The enlarged diagram has these controls. */
	:global([data-front]:not([data-front='diagram'])) .episodes {
		display: none;
	}

	/* Hide the controls in figures that aren't interactive. */
	:global(figure [inert]) .episodes {
		display: none;
	}
</style>
