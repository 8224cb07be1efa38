<!-- @component Renders a figure's diagram from the live state of a run. -->
<script lang="ts">
	import type { Language } from '../../../core/locale/languages.ts';
	import { LIVE } from './lazy.ts';
	import type { Run } from './run.svelte.ts';

	interface Props {
		run: Run;
		language: Language;
		width: number;
		playing?: boolean;
		/** True while the figure waits for a class's guess. */
		isAsked?: boolean;
		asText?: boolean;
	}

	let { run, language, width, playing = false, isAsked = false, asText = false }: Props = $props();
	// The module is already loaded, because `run` is an instance of a class that it exports.
	const { Picture } = LIVE.loaded!;
</script>

{#key run}
	<Picture
		figure={run.figure}
		cluster={run.cluster}
		machines={run.machines}
		now={run.now}
		speed={run.speed}
		live={run}
		watch={(watcher) => run.facts.watch(watcher)}
		{playing}
		{isAsked}
		{language}
		{width}
		{asText}
	/>
{/key}
