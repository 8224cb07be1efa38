<!-- @component Renders a step's `file` block (an excerpt) or `change` block (an edit). -->
<script lang="ts">
	import type { FileExcerpt } from '../../../../core/lesson/files/change.ts';
	import { shortPath } from '../../../../core/lesson/files/file-names.ts';
	import { findLineNumbers } from '../../../../core/lesson/files/find-lines.ts';
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import type { BlockProps } from '../blocks.ts';
	import FileCard from './FileCard.svelte';
	import FileChangeCard from './FileChangeCard.svelte';
	import { linesOfPart } from './shown-lines.ts';
	import { FILE_TEXTS } from './texts.ts';

	let { session, block, onopen }: BlockProps<'file'> | BlockProps<'change'> = $props();
	const settings = useSettings();
	let t = $derived(FILE_TEXTS[settings.language]);
	let problem = $state('');

	async function open({ machine, path, lines }: FileExcerpt): Promise<void> {
		const text = await session.files.read(machine, path);
		problem = text === undefined ? t.misfit['no file'](shortPath(path), machine) : '';
		if (text === undefined) return;
		const numbers = findLineNumbers(lines, text);
		const isWhole = numbers.length === text.split('\n').filter((line) => line.trim() !== '').length;
		session.files.open(machine, path, isWhole ? [] : numbers);
	}
</script>

{#if block.type === 'change'}
	<FileChangeCard {session} change={block.change} {onopen} />
{:else}
	{const { file } = $derived(block)}
	<FileCard place={file} lines={linesOfPart(file)} hint={t.show} {problem} onpress={() => void open(file)} />
{/if}
