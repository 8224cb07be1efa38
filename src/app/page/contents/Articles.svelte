<!-- @component Lists the books and articles that chapters follow. A title leads to its page, or else to a lesson. -->
<script lang="ts">
	import { writeRoute } from '../../routing/route.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import type { ChapterView } from '../../catalog/overview.ts';
	import { languageOfName } from './article.ts';

	let { chapters }: { chapters: readonly ChapterView[] } = $props();
	const settings = useSettings();
	let t = $derived(settings.t.home);
</script>

<ul class="articles">
	{#each chapters as { id, title, source, rows } (id)}
		{const lesson = $derived(rows.find(({ state }) => state !== 'done') ?? rows[0]!)}
		{const done = $derived(rows.filter(({ state }) => state === 'done').length)}
		{const minutes = $derived(rows.reduce((sum, row) => sum + row.minutes, 0))}
		<li>
			<a
				href={writeRoute(
					source!.hasPage ? { page: 'article', chapter: id } : { page: 'lesson', lesson: lesson.id, step: '' }
				)}
				title={source!.title}
			>
				<cite lang={languageOfName(source!.name)}>{source!.name}</cite>
				<small>{title} · {done > 0 ? t.done(done, rows.length) : t.size(rows.length, minutes)}</small>
			</a>
		</li>
	{/each}
</ul>

<style>
	a {
		display: grid;
		margin-inline: -0.5rem;
		padding: 0.25rem 0.5rem;
		border-radius: 6px;
		color: inherit;
		text-decoration: none;
	}

	a:hover {
		background: var(--hover);
	}

	cite {
		color: var(--ink);
		font-style: normal;
		font-weight: 500;
		text-decoration: underline;
		text-decoration-color: var(--line-2);
		text-underline-offset: 0.2em;
	}

	small {
		font-size: 0.8125rem;
	}
</style>
