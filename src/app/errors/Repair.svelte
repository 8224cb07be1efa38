<!-- @component Shows the commands and file changes that repair an error's example, and the pauses between them. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import type { ErrorExample } from '../../core/lesson/errors/entry.ts';
	import type { LessonCommand } from '../../core/lesson/lesson-types.ts';
	import type { FileChange } from '../../core/lesson/files/change.ts';
	import type { ErrorTexts } from '../../languages/en/errors.ts';

	interface Props {
		example: ErrorExample;
		words: ErrorTexts;
		command: Snippet<[LessonCommand]>;
		change: Snippet<[FileChange]>;
	}

	let { example, words, command, change }: Props = $props();
</script>

<p>{words.inExample}</p>
{#each example.fix as action, i (i)}
	{#if action.type === 'command'}{@render command(action)}
	{:else if action.type === 'change'}<div class="uncopyable">{@render change(action)}</div>
	{:else if action.type === 'wait'}
		<p>{action.until ? words.wait : words.waitFor.replace('{seconds}', String(action.ms / 1000))}</p>
	{/if}
{/each}
{#if example.fix.length > 0}<p>{words.retry}</p>{/if}
{@render command(example.retry)}

<style>
	p {
		color: var(--ink-2);
		font-size: 0.9em;
	}
</style>
