<!-- @component Says what an example's repair risks on a real swarm, if it updates a service or deploys a stack. -->
<script lang="ts">
	import { cautionsFor } from '../../core/lesson/errors/caution.ts';
	import type { LessonCommand } from '../../core/lesson/lesson-types.ts';
	import type { ErrorTexts } from '../../languages/en/errors.ts';
	import Coded from '../ui/widgets/Coded.svelte';

	let { commands, words }: { commands: readonly LessonCommand[]; words: ErrorTexts } = $props();
	let cautions = $derived(new Set(commands.flatMap(({ text }) => cautionsFor(text))));
</script>

{#each cautions as caution, i (caution)}
	<p>
		{#if i === 0}<b>{words.warning}</b>{/if}
		<Coded text={words.cautions[caution]} />
	</p>
{/each}

<style>
	p {
		font-size: 0.9em;
	}

	b {
		font-weight: 650;
	}
</style>
