<!-- @component Credits the material that a chapter is based on, with a link if there is one. -->
<script lang="ts">
	import type { ChapterView } from '../../catalog/overview.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';

	let { source }: Pick<ChapterView, 'source'> = $props();
	const settings = useSettings();
</script>

{#if source}
	<p class="credit">
		{settings.t.home.source}{#if source.url}<a href={source.url} target="_blank" rel="noreferrer">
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
