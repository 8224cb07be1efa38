<!--
	@component Lets the user choose a lesson for the real swarm, and asks for confirmation before the lesson may inject
	faults.
-->
<script lang="ts">
	import { headOf } from '../catalog/site-index.ts';
	import Icon from '../ui/icons/Icon.svelte';
	import Dialog from '../ui/widgets/Dialog.svelte';
	import type { ConnectState } from './connect-state.svelte.ts';
	import { textsIn } from './texts.ts';

	let { app }: { app: ConnectState } = $props();
	let t = $derived(textsIn(app.settings.language));
	let isAsking = $state(false);
	let hasFaults = $derived(
		app.sourceLesson?.steps.some(
			({ blocks, solutions }) =>
				blocks.some(({ type }) => type === 'fault') ||
				solutions.some(({ actions }) => actions.some(({ type }) => type === 'fault'))
		) ?? false
	);
	let hasMissing = $derived(Object.keys(app.missing).length > 0);
	let chapters = $derived.by(() => {
		const found = new Map<
			string,
			{ title: string; lessons: { id: string; title: string; missing: readonly string[] }[] }
		>();
		for (const { id, chapter, languages } of app.course.entries) {
			const head = headOf({ languages }, app.settings.lessonLanguage);
			if (!head) continue;
			const key = chapter?.id ?? '';
			const group = found.get(key) ?? { title: chapter?.title[app.settings.language] ?? t.lesson, lessons: [] };
			group.lessons.push({ id, title: head.title, missing: app.missing[id] ?? [] });
			found.set(key, group);
		}
		return [...found.values()];
	});
</script>

<label title={hasMissing ? t.needsHelp : undefined}>
	<Icon name="lesson" />
	<span class="visually-hidden">{t.lesson}</span>
	<select value={app.lessonNav.lesson?.id ?? ''} onchange={(event) => app.choose(event.currentTarget.value)}>
		<option value="">{t.noLesson}</option>
		{#each chapters as { title, lessons } (title)}
			<optgroup label={title}>
				{#each lessons as lesson (lesson.id)}
					<option value={lesson.id} disabled={lesson.missing.length > 0}>
						{lesson.title}{lesson.missing.length > 0 ? ` (${t.needs(lesson.missing)})` : ''}
					</option>
				{/each}
			</optgroup>
		{/each}
	</select>
</label>
{#if hasFaults}
	{#if app.mayBreak}
		<span class="allowed"><Icon name="bolt" size={14} />{t.allowed}</span>
	{:else}
		<button class="button small" onclick={() => (isAsking = true)}><Icon name="bolt" size={14} />{t.allow}</button>
	{/if}
{/if}
{#if isAsking}
	<Dialog
		title={t.allowTitle}
		text={t.allowText}
		yes={t.allowYes}
		no={t.allowNo}
		onyes={() => app.allowFaults()}
		onclose={() => (isAsking = false)}
	/>
{/if}

<style>
	label {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		min-width: 0;
	}

	select {
		min-width: 0;
		max-width: 22rem;
		height: 2rem;
		padding: 0 0.5rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--raise);
		color: var(--ink);
		text-overflow: ellipsis;
	}

	.button {
		flex: none;
		white-space: nowrap;
	}

	.allowed {
		display: flex;
		align-items: center;
		gap: 0.375rem;
		flex: none;
		color: var(--bad-ink);
		font-size: 0.8125rem;
		white-space: nowrap;
	}
</style>
