<!-- @component The print version of a lesson's key points. -->
<script lang="ts">
	import type { BlockOf } from '../../../../../core/lesson/lesson-types.ts';
	import { useSettings } from '../../../../settings/settings.svelte.ts';
	import { PRACTICE_TEXTS } from '../../../../catalog/practice-texts.ts';

	let { block }: { block: BlockOf<'remember'> } = $props();
	const settings = useSettings();
</script>

<div class="prose">
	<p><strong>{PRACTICE_TEXTS[settings.language].remember}</strong></p>
	{@html block.html}
</div>
