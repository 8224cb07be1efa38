<!--
	@component Shows the current learner on the contents page, with actions to export progress and to switch learners.
-->
<script lang="ts">
	import type { Component } from 'svelte';
	import { loadedFrom } from '../../../core/grading/marks.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { storage } from '../../storage/storage.ts';
	import { CODE_DIALOG, PROGRESS_FILE } from '../lazy.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { classOf } from '../../storage/progress/learner.ts';
	import { requestTexts } from '../texts.ts';

	const app = useApp();
	const { settings, course, saving } = app;
	let t = $derived(settings.t.learner);
	let hasProgress = $derived(Object.keys(saving.allProgress.all()).length > 0);
	let className = $derived(classOf(course.learner)?.name ?? '');
	let others = $derived(
		course.learner ? loadedFrom({ name: course.learner.name, lessons: saving.allProgress.all() }) : []
	);
	const hasOthers = storage.learners().some((key) => key !== storage.learner);
	let Dialog = $state.raw<Component<{ onclose: () => void }> | undefined>();

	async function save(): Promise<void> {
		const { mayHandIn, saveProgress } = await PROGRESS_FILE.request();
		if (await mayHandIn(app, 'save')) await saveProgress(app);
	}

	async function openCode(): Promise<void> {
		[{ default: Dialog }] = await Promise.all([CODE_DIALOG.request(), requestTexts(settings.language)]);
	}
</script>

<ul>
	{#if course.learner}<li class="who">{t.as(course.learner.name, className)}</li>{/if}
	{#if others.length > 0}<li class="from">{t.fromOthers(others)}</li>{/if}
	{#if hasProgress}
		<li>
			<button onclick={() => void save()}><Icon name="save" />{settings.t.contents.saveProgress}</button>
		</li>
	{/if}
	<li>
		<button aria-haspopup="dialog" onclick={() => void openCode()}><Icon name="copy" />{t.code}</button>
	</li>
	<li>
		<a href="#/class/new"><Icon name="add" />{t.newLearner}</a>
	</li>
	{#if hasOthers || course.learner}
		<li>
			<a href="#/class/learners"><Icon name="again" />{t.switch}</a>
		</li>
	{/if}
	{#if !className}
		<li>
			<a href="#/class"><Icon name="list" />{t.teachers}</a>
		</li>
	{/if}
</ul>
{#if Dialog}<Dialog onclose={() => (Dialog = undefined)} />{/if}

<style>
	.who {
		padding: 0.5rem;
		overflow-wrap: anywhere;
		font-weight: 600;
	}

	.from {
		padding: 0 0.5rem 0.5rem;
		overflow-wrap: anywhere;
		color: var(--ink-2);
	}

	button,
	a {
		display: inline-flex;
		align-items: center;
		gap: 0.625rem;
		min-height: var(--hit);
		padding: 0 0.5rem;
		border-radius: 6px;
		text-decoration: none;
	}

	button:hover,
	a:hover {
		background: var(--hover);
	}
</style>
