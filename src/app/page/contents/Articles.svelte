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

{#if chapters.length > 0}
	<nav class="articles" aria-labelledby="home-articles">
		<h2 id="home-articles">{t.articles}</h2>
		<p>{t.articlesLead}</p>
		<ul>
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
	</nav>
{/if}

<style>
	h2 {
		color: var(--ink);
		font-size: 1.0625rem;
		font-weight: 650;
	}

	ul {
		margin-top: 0.375rem;
	}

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
