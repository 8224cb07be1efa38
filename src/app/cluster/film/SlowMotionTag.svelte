<!-- @component Says that a film or a figure is holding time. It lies on the bottom edge of its positioned parent. -->
<script lang="ts">
	import type { Language } from '../../../core/locale/languages.ts';
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';

	let { language }: { language: Language } = $props();
</script>

<span aria-hidden="true" data-slow-motion>{CLUSTER_TEXTS[language].slowMotion.tag}</span>

<style>
	span {
		position: absolute;
		inset: auto 0.75rem var(--tag-bottom, 0) auto;
		padding: 0 0.6em;
		border-radius: 1em;
		background: var(--solid);
		color: var(--on-solid);
		font: 600 0.75rem/1.125rem var(--sans);
	}
</style>
