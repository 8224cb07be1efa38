<!-- @component Links straight to the chapters that follow a book or an article, which come late in the route. -->
<script lang="ts">
	import { useSettings } from '../../settings/settings.svelte.ts';
	import type { ChapterView } from '../../catalog/overview.ts';

	let { chapters }: { chapters: readonly ChapterView[] } = $props();
	const settings = useSettings();
</script>

{#if chapters.length > 0}
	<nav class="articles" aria-labelledby="home-articles">
		<p id="home-articles">{settings.t.home.articles}</p>
		<ul>
			{#each chapters as { id, title, source, rows } (id)}
				{@const lesson = rows.find(({ state }) => state !== 'done') ?? rows[0]!}
				<li><a class="button small" href="#/lesson/{lesson.id}" title={source?.title}>{title}</a></li>
			{/each}
		</ul>
	</nav>
{/if}

<style>
	nav {
		margin-top: 0.875rem;
	}

	ul {
		display: flex;
		flex-wrap: wrap;
		gap: 0.375rem;
		margin-top: 0.375rem;
	}

	a {
		color: var(--ink);
	}
</style>
