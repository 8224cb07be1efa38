<!-- @component Shows a file's lines before and after a change. -->
<script lang="ts">
	import { HUNK_SEPARATOR, type FileChange } from '../../core/lesson/files/change.ts';
	import { shortPath } from '../../core/lesson/files/file-names.ts';
	import type { ErrorTexts } from '../../languages/en/errors.ts';
	import Coded from '../ui/widgets/Coded.svelte';

	let { change, words }: { change: FileChange; words: ErrorTexts } = $props();

	const textWithout = (mark: string): string =>
		change.lines
			.filter((line) => !line.startsWith(mark))
			.map((line) => (line === HUNK_SEPARATOR ? '' : line.slice(1)))
			.join('\n');
	let before = $derived(textWithout('+'));
</script>

{#snippet side(caption: string, text: string)}
	<figure>
		<figcaption>{caption}</figcaption>
		<pre translate="no">{text}</pre>
	</figure>
{/snippet}

<p><Coded text={words.edit.replace('{file}', shortPath(change.path)).replace('{machine}', change.machine)} /></p>
<div>
	{#if before}{@render side(words.before, before)}{/if}
	{@render side(before ? words.after : words.add, textWithout('-'))}
</div>

<style>
	div {
		display: grid;
		grid-template-columns: repeat(auto-fit, minmax(min(20rem, 100%), 1fr));
		gap: 0.5rem;
	}

	figure {
		margin: 0;
		padding: 0.5rem 0.75rem;
		border-radius: 6px;
		background: var(--sunk);
	}

	p,
	figcaption {
		color: var(--ink-2);
		font-size: 0.9em;
	}

	pre {
		margin: 0;
		font: 400 0.84375rem/1.5 var(--mono);
		overflow-wrap: anywhere;
		white-space: pre-wrap;
	}
</style>
