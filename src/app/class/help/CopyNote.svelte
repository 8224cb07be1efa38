<!-- @component Tells the teacher whose cluster they've opened, and offers what they can do with the request. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import type { LiveTexts } from '../../../languages/en/class/live.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { teaching } from '../live/live-teacher.svelte.ts';
	import { project } from '../projector/project.ts';
	import { helpRoute } from './help-route.ts';
	import SentCommands from './SentCommands.svelte';

	let { id, t }: { id: string; t: LiveTexts } = $props();
	const app = useApp();
	let name = $derived(teaching.seats.find(({ help }) => help?.id === id)?.work.name);
	let isGone = $derived(name === undefined && teaching.seats.length > 0);

	$effect(() => untrack(() => teaching.connect()));

	async function show(): Promise<void> {
		if (!(await project(helpRoute(id)))) app.notices.show(t.copy.blocked);
	}

	async function close(): Promise<void> {
		await teaching.closeHelp(id);
		app.go({ page: 'class' });
	}
</script>

<div class="note current">
	<Icon name="copy" size={18} />
	<p>
		{#if name}<strong>{t.copy.title(name)}</strong> {t.copy.text}{:else if isGone}{t.copy.failure.gone}{/if}
	</p>
	<span>
		{#if name}
			<button class="button small" onclick={() => void show()}>{t.copy.project}</button>
			<button class="button small" onclick={() => void close()}>{t.requests.close}</button>
		{/if}
		<a class="button small ghost" href="#/class">{t.copy.back}</a>
	</span>
</div>
{#if teaching.sentCommands?.rows.length}<SentCommands commands={teaching.sentCommands} t={t.copy} />{/if}

<style>
	span {
		display: flex;
		flex-wrap: wrap;
		gap: 0.5rem;
	}
</style>
