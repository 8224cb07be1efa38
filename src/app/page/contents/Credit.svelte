<!-- @component Credits the material that a chapter is based on, with a link to its page or its original. -->
<script lang="ts">
	import type { ChapterView } from '../../catalog/overview.ts';
	import { writeRoute } from '../../routing/route.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';

	let { chapter }: { chapter: ChapterView } = $props();
	let { id, source } = $derived(chapter);
	const settings = useSettings();
</script>

{#if source}
	<p class="credit">
		{settings.t.home.source}{#if source.hasPage}<a href={writeRoute({ page: 'article', chapter: id })}>
				{source.title}
			</a>{:else if source.url}<a href={source.url} target="_blank" rel="noreferrer">
				{source.title}
			</a>{:else}{source.title}{/if}
	</p>
{/if}

<style>
	p {
		margin-top: 0.125rem;
		color: var(--ink-3);
		font-size: 0.75rem;
	}

	a {
		color: inherit;
		text-decoration: underline;
	}
</style>
