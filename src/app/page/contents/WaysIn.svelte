<!-- @component The ways in besides the course: its articles and its incidents, if it has any, and your own stack. -->
<script lang="ts">
	import { writeRoute } from '../../routing/route.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { classOf } from '../../storage/progress/learner.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import Articles from './Articles.svelte';
	import type { StageView } from './stages.ts';

	let { stages }: { stages: readonly StageView[] } = $props();
	const { settings, course, saving } = useApp();
	let t = $derived(settings.t.home);
	// A class follows its teacher's order.
	let offered = $derived(classOf(course.learner) ? [] : stages);
	let articles = $derived(offered.slice(1).flatMap(({ chapters }) => chapters.filter(({ source }) => source)));
	let chapters = $derived(offered.flatMap((stage) => (stage.isCore ? [] : stage.chapters)));
	let onCall = $derived(chapters.find(({ rows }) => rows.some(({ difficulty }) => difficulty)));
	let incidents = $derived(chapters.flatMap(({ rows }) => rows.filter(({ difficulty }) => difficulty)));
	let solved = $derived(incidents.filter(({ state }) => state === 'done').length);
	let sandbox = $derived(saving.worlds.of('')[0]);
</script>

{#snippet way(icon: 'lesson' | 'bolt' | 'sandbox', title: string, lead: string)}
	<Icon name={icon} size={20} />
	<span><strong>{title}</strong> {lead}</span>
	<Icon name={icon === 'lesson' ? 'chevron-down' : 'chevron-right'} />
{/snippet}

<nav class="ways-in" aria-label={t.ways}>
	{#if articles.length > 0}
		<details>
			<summary class="way">{@render way('lesson', t.articles, t.articlesLead)}</summary>
			<div class="below"><Articles chapters={articles} /></div>
		</details>
	{/if}
	{#if onCall}
		<div>
			<a class="way" href="#/contents/{onCall.id}">
				{@render way('bolt', t.incidents, t.incidentsLead(solved, incidents.length))}
			</a>
		</div>
	{/if}
	<div>
		<a class="way" href="#/sandbox">{@render way('sandbox', t.stack, t.stackLead)}</a>
		<p class="below">
			<a class="jump" href="#/drill">{t.drill}</a>
			{#if sandbox}<a class="jump" href={writeRoute({ page: 'sandbox', world: sandbox.id })}>{t.sandboxResume}</a>{/if}
		</p>
	</div>
</nav>

<style>
	nav > * {
		padding-block: 0.25rem;
		border-top: 1px solid var(--line);
	}

	.way {
		display: grid;
		grid-template-columns: 1.25rem minmax(0, 1fr) auto;
		align-items: center;
		gap: 0.875rem;
		margin-inline: -0.5rem;
		padding: 0.625rem 0.5rem;
		border-radius: 6px;
		color: inherit;
		text-decoration: none;
		cursor: pointer;
	}

	.way:hover {
		background: var(--hover);
	}

	[open] > summary > :global(svg:last-child) {
		rotate: 180deg;
	}

	strong {
		display: block;
		color: var(--ink);
		font-size: 1rem;
		font-weight: 650;
	}

	.below {
		padding: 0 0 0.375rem 2.125rem;
	}

	p {
		display: flex;
		flex-wrap: wrap;
		column-gap: 1.25rem;
	}

	.jump {
		align-content: center;
		min-height: var(--hit);
		color: var(--ink);
	}
</style>
