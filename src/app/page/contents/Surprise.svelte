<!-- @component A button that opens a random incident without revealing its title. Unsolved incidents are preferred. -->
<script lang="ts">
	import { randomSeed, chooseSurprise, INCIDENT_TEXTS } from '../../catalog/incidents.ts';
	import type { LessonRow } from '../../catalog/overview.ts';
	import { useApp } from '../../state/app-state.svelte.ts';

	let { rows }: { rows: readonly LessonRow[] } = $props();
	const app = useApp();
	let incidents = $derived(rows.filter(({ difficulty }) => difficulty));
	let t = $derived(incidents.length > 1 ? INCIDENT_TEXTS[app.settings.language].current?.incident : undefined);

	function open(): void {
		const open = incidents.filter(({ state }) => state !== 'done');
		const lesson = chooseSurprise((open.length > 0 ? open : incidents).map(({ id }) => id));
		app.go({ page: 'lesson', lesson, step: String(randomSeed()) });
	}
</script>

{#if t}<button class="button small" onclick={open}>{t.surpriseMe}</button>{/if}
