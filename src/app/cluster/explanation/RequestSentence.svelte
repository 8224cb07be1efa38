<!--
	@component Describes the current request in one sentence. Used by embeds and figures, which have no explanation line.
-->
<script lang="ts">
	import type { ClusterView } from '../../../core/view/cluster.ts';
	import { requestSentence } from '../../../languages/narration/request-sentence.ts';
	import type { Language } from '../../../core/locale/languages.ts';

	let { source, language }: { source: { readonly cluster: ClusterView }; language: Language } = $props();
	let text = $derived(requestSentence(source.cluster, language));
</script>

{#if text}<p class="request-sentence page-sized">{text}</p>{/if}

<style>
	p {
		flex: none;
		margin: 0;
		padding: 0.25rem 0.75rem;
		font: 400 0.8125rem/1.125rem var(--sans);
		overflow-wrap: anywhere;
	}
</style>
