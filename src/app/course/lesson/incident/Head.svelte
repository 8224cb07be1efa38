<!-- @component Shows an incident's difficulty and variant number above its title. -->
<script lang="ts">
	import { useApp } from '../../../state/app-state.svelte.ts';
	import { incidentTexts } from './texts.ts';

	const { settings, lessonNav } = useApp();
	let t = $derived(incidentTexts(settings));
</script>

{#if lessonNav.lesson?.incident}
	<p><span>{t.kind(lessonNav.lesson.incident.difficulty)}</span><span>{t.variant(lessonNav.lesson.seed)}</span></p>
{/if}

<style>
	p {
		display: flex;
		justify-content: space-between;
		gap: 1rem;
		margin-bottom: 0.5rem;
		color: var(--ink-2);
		font-size: 0.8125rem;
	}
</style>
