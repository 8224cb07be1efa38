<!-- @component A button that replays a test run. It's hidden if the page can't show replays. -->
<script lang="ts">
	import type { Run } from '../../../core/drill/report.ts';
	import { firstClick } from '../../ui/dom/first-click.ts';
	import type { ShownReport } from './shown-report.ts';

	let { run, shown }: { run: Run; shown: ShownReport } = $props();
	let { drill, drillPage: t } = $derived(shown.texts);
</script>

{#if shown.watch}
	<button
		class="button small watch"
		aria-label={t.watchThis(drill.tests[run.type](run.service).replaceAll('`', ''))}
		onclick={firstClick(() => shown.watch?.(run))}
	>
		{t.watch}
	</button>
{/if}
