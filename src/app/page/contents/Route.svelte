<!-- @component Lists the stages of the course and marks the learner's position. Optional stages are collapsed. -->
<script lang="ts">
	import type { LessonRow } from '../../catalog/overview.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Articles from './Articles.svelte';
	import Credit from './Credit.svelte';
	import StageMark from './StageMark.svelte';
	import Surprise from './Surprise.svelte';
	import { stageWith, type StageView } from './stages.ts';

	interface Props {
		stages: readonly StageView[];
		/** The lesson to continue or to take next. */
		next: LessonRow | undefined;
		/** True to show a Start button in the stage that contains `next`. */
		hasStart: boolean;
	}

	let { stages, next, hasStart }: Props = $props();
	const settings = useSettings();
	let t = $derived(settings.t.home);
	let here = $derived(stageWith(stages, next));
	let articles = $derived(stages.slice(1).flatMap(({ chapters }) => chapters.filter(({ source }) => source)));
</script>

{#snippet about(stage: StageView, isHere: boolean)}
	{@const { rows, done, chapters } = stage}
	{#if stage.summary}<p>{stage.summary}</p>{/if}
	<div class="size">
		{#if isHere && next && hasStart}
			<a class="button primary" href="#/lesson/{next.id}" aria-describedby="stage-{stage.id}"
				>{t.begin}<Icon name="chevron-right" /></a
			>
			{#if rows.length > 1}<h3>{next.title}</h3>{/if}
		{/if}
		<span>{done > 0 ? t.done(done, rows.length) : t.size(rows.length, stage.minutes)}</span>
		{#if stage.era}<code>Docker {stage.era}</code>{/if}
		<Surprise {rows} />
	</div>
	{#if stage.isCore}
		<!-- The contents list the core's chapters, with their credits. -->
	{:else if chapters.length > 1}
		<ul>
			{#each chapters as chapter (chapter.id)}
				<li>
					<a href="#/contents/{chapter.id}">{chapter.title}</a>
					<Credit source={chapter.source} />
				</li>
			{/each}
		</ul>
	{:else}
		<Credit source={chapters[0]!.source} />
	{/if}
{/snippet}

<ol class="route" aria-label={t.route}>
	{#each stages as stage, i (stage.id)}
		{@const isHere = stage === here}
		<li aria-current={isHere ? 'step' : undefined} class:detour={stages[i + 1]?.optional}>
			<StageMark {stage} {isHere} />
			{#if stage.optional}
				<details open={isHere}>
					<summary class="head">
						<h2 id="stage-{stage.id}">{stage.title}</h2>
						<span>{t.optional}</span>
						{#if isHere}<strong>{t.here}</strong>{/if}
						<Icon name="chevron-down" />
					</summary>
					{@render about(stage, isHere)}
					{#if stage.chapters.length === 1}<a href="#/contents/{stage.id}">{t.all}</a>{/if}
				</details>
			{:else}
				<div>
					<div class="head">
						<h2 id="stage-{stage.id}"><a href="#/contents/{stage.id}">{stage.title}</a></h2>
						{#if isHere}<strong>{i === 0 && hasStart ? settings.t.contents.first : t.here}</strong>{/if}
					</div>
					{@render about(stage, isHere)}
					{#if i === 0}<Articles chapters={articles} />{/if}
				</div>
			{/if}
		</li>
	{/each}
</ol>

<style>
	.route > li {
		position: relative;
		display: grid;
		grid-template-columns: 2rem minmax(0, 1fr);
		gap: 0.875rem;
	}

	.route > li:not(:last-child) {
		padding-bottom: 1.25rem;
	}

	/* Draw a line that connects each stage to the next. */
	.route > li:not(:last-child)::before {
		content: '';
		position: absolute;
		inset: 2.125rem auto 0.125rem calc(1rem - 1px);
		border-left: 2px solid var(--line-2);
	}

	.route > li.detour::before {
		border-left-style: dotted;
	}

	.head {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0 0.75rem;
		min-height: 2rem;
	}

	summary {
		width: fit-content;
		border-radius: 6px;
		cursor: pointer;
	}

	[open] > summary > :global(svg) {
		rotate: 180deg;
	}

	h2 {
		color: var(--ink);
		font-size: 1.125rem;
		font-weight: 650;
	}

	strong {
		color: var(--honey-ink);
		font-size: 0.8125rem;
		font-weight: 600;
	}

	h3,
	ul a {
		font-size: inherit;
		color: var(--ink);
		font-weight: 600;
	}

	:is(h2, ul) a {
		text-decoration: underline;
		text-decoration-color: var(--line-2);
		text-decoration-thickness: 1px;
		text-underline-offset: 0.2em;
	}

	:is(h2, ul) a:hover,
	summary:hover h2 {
		text-decoration: underline;
	}

	.size {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.25rem 0.875rem;
		margin-top: 0.25rem;
		font-size: 0.8125rem;
	}

	.button {
		margin-block: 0.375rem;
	}

	code {
		font-size: 0.75rem;
	}

	ul li {
		margin-top: 0.25rem;
	}

	ul a {
		display: inline-block;
		padding-block: 0.1875rem;
	}
</style>
