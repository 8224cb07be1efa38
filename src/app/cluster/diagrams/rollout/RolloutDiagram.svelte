<!-- @component Draws the Rollout chart in the available space, or a placeholder if there's no rollout to show. -->
<script lang="ts">
	import type { RolloutViewModel } from '../../../../core/view/rollout/rollout.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import type { DrawingProps } from '../diagram-props.ts';
	import type { DiagramProps } from '../diagram.ts';
	import Empty from '../frame/Empty.svelte';
	import { availableSpace } from '../frame/size.svelte.ts';
	import RolloutChart from './RolloutChart.svelte';

	interface Props
		extends
			Pick<DrawingProps<RolloutViewModel>, 'view' | 'size' | 'language' | 'onfocus'>,
			Pick<DiagramProps, 'onlook'> {
		/** Width, in px, to keep free for the controls beside the title. */
		beside?: number;
		/** Height, in px, of what the panel shows above the chart. */
		above?: number;
	}

	let { view, size, language, onfocus, onlook, beside = 0, above = 0 }: Props = $props();
	// svelte-ignore state_referenced_locally
	const whole = availableSpace(size, size === 'focus' ? 900 : 340, size === 'peek' ? 150 : 420);
	let room = $derived({
		width: whole.width,
		height: whole.height - above,
		isStage: whole.isStage,
		size,
		reserved: beside
	});
</script>

<div class="rollout" {@attach whole.observe}>
	{#if view.rollout}
		<RolloutChart rollout={view.rollout} {room} {language} {onfocus} onlook={size === 'peek' ? undefined : onlook} />
	{:else}
		<Empty {...CLUSTER_TEXTS[language].rollout[view.isHidden ? 'hidden' : 'empty']} peek={size === 'peek'} />
	{/if}
</div>
