<!-- @component A printed placeholder for an experiment, which can only run on screen. -->
<script lang="ts">
	import type { BlockOf } from '../../../../../core/lesson/lesson-types.ts';
	import { useSettings } from '../../../../settings/settings.svelte.ts';
	import { EXPERIMENT_TEXTS } from '../../experiment/texts.ts';

	let { block }: { block: BlockOf<'experiment'> } = $props();
	const settings = useSettings();
</script>

<p>{EXPERIMENT_TEXTS[settings.language].onPaper(block.caption)}</p>
