<!-- @component In the contents: whose progress this is, how it gets to another computer or a teacher, and who else learns here. -->
<script lang="ts">
	import type { Component } from 'svelte';
	import Icon from '../icons/Icon.svelte';
	import { storage } from '../keep.ts';
	import { retried } from '../retried.ts';
	import { useApp } from '../state.svelte.ts';
	import { classOf } from './learner.ts';
	import { LEARNER_WORDS } from './learner-words.ts';

	const app = useApp();
	let t = $derived(LEARNER_WORDS[app.language]);
	let hasProgress = $derived(Object.keys(app.keptProgress.all()).length > 0);
	let className = $derived(classOf(app.learner)?.name ?? '');
	const hasOthers = storage.learners().some((key) => key !== storage.learner);
	let Dialog = $state.raw<Component<{ onclose: () => void }> | undefined>();

	async function save(): Promise<void> {
		const { saveProgress } = await retried(() => import('./save-progress.ts'));
		saveProgress(app);
	}

	async function openCode(): Promise<void> {
		({ default: Dialog } = await retried(() => import('./CodeDialog.svelte')));
	}
</script>

<ul>
	{#if app.learner}<li class="who">{t.as(app.learner.name, className)}</li>{/if}
	{#if hasProgress}
		<li>
			<button onclick={() => void save()}><Icon name="save" />{app.t.contents.saveProgress}</button>
		</li>
	{/if}
	<li>
		<button aria-haspopup="dialog" onclick={() => void openCode()}><Icon name="copy" />{t.code}</button>
	</li>
	<li>
		<a href="#/class/new"><Icon name="add" />{t.newLearner}</a>
	</li>
	{#if hasOthers || app.learner}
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
