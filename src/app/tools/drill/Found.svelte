<!-- @component A finding: what happened, the line that it's about, what to do, and where the course teaches that. -->
<script lang="ts">
	import type { Finding } from '../../../core/drill/report.ts';
	import { isEmbedded } from '../../page/routing/address.ts';
	import { writeRoute } from '../../page/routing/route.ts';
	import { useApp } from '../../page/state/app-state.svelte.ts';
	import Said from './Said.svelte';
	import type { Words } from './words.ts';

	let { found, words, online }: { found: Finding; words: Words; online: (line: number) => void } = $props();
	const { course, settings } = useApp();
	let t = $derived(words.drillPage);
	let [headline, happened, advice] = $derived(words.drill.findings[found.cause](found));
	// A site can have other lessons than ours.
	let lesson = $derived(course.lessons.find(({ id }) => id === found.lesson.id));
</script>

<div data-kind={found.kind} data-level={found.level}>
	<p>
		{#if found.level === 'warning'}{t.warning}{/if} <strong><Said text={headline} /></strong>
		<Said text={happened} />
	</p>
	<p class="advice">
		<button onclick={() => online(found.line)}>{t.line(found.line)}</button>
		<Said text={advice} />
		{#if lesson}
			<a href={(isEmbedded ? './' : '') + writeRoute({ page: 'lesson', lesson: lesson.id, step: found.lesson.step })}
				>{t.lesson(lesson.title[settings.language])}</a
			>
		{/if}
	</p>
</div>

<style>
	strong {
		font-weight: 650;
	}

	.advice {
		color: var(--ink-2);
	}

	button {
		min-height: 1.5rem;
		margin-right: 0.25rem;
		padding: 0 0.375rem;
		border-radius: 4px;
		background: var(--honey-soft);
		color: var(--ink);
		font-weight: 600;
	}

	button:hover {
		text-decoration: underline;
	}

	a {
		text-decoration: underline;
	}
</style>
