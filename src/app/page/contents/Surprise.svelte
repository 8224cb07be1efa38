<!--
	@component A button that opens a random incident without revealing its title. It prefers those that the learner is
	ready for, then unsolved ones.
-->
<script lang="ts">
	import { randomSeed, chooseSurprise, INCIDENT_TEXTS } from '../../catalog/incidents.ts';
	import { isReadyFor, type LessonRow } from '../../catalog/overview.ts';
	import { useApp } from '../../state/app-state.svelte.ts';

	let { rows }: { rows: readonly LessonRow[] } = $props();
	const app = useApp();
	let incidents = $derived(rows.filter(({ difficulty }) => difficulty));
	let t = $derived(incidents.length > 1 ? INCIDENT_TEXTS[app.settings.language].current?.incident : undefined);

	function open(): void {
		const unsolved = incidents.filter(({ state }) => state !== 'done');
		const pool = [incidents.filter(isReadyFor), unsolved].find(({ length }) => length > 0) ?? incidents;
		const lesson = chooseSurprise(pool.map(({ id }) => id));
		app.go({ page: 'lesson', lesson, step: String(randomSeed()) });
	}
</script>

{#if t}<button class="button small" onclick={open}>{t.surpriseMe}</button>{/if}
