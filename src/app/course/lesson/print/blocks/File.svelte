<!-- @component The print version of a file excerpt or a file edit. -->
<script lang="ts">
	import { applyChange } from '../../../../../core/lesson/files/apply-change.ts';
	import { shortPath } from '../../../../../core/lesson/files/file-names.ts';
	import { solutionOf, type BlockOf, type Lesson } from '../../../../../core/lesson/lesson-types.ts';
	import { isSameLocation } from '../../../../../core/world/file-inputs.ts';
	import { useApp } from '../../../../state/app-state.svelte.ts';
	import FileLines from '../../blocks/FileLines.svelte';
	import { linesOfChange, linesOfPart } from '../../blocks/shown-lines.ts';
	import { FILE_TEXTS } from '../../blocks/texts.ts';

	let { block }: { block: BlockOf<'file' | 'change'> } = $props();
	const { settings, lessonNav } = useApp();
	let place = $derived(block.type === 'file' ? block.file : block.change);
	let lines = $derived.by(() => {
		if (block.type === 'change') return linesOfChange(block.change);
		// If the block selects no lines, print the whole file, because the reader can't open it in the editor.
		const whole = place.lines.length === 0 && lessonNav.lesson ? textAtStep(lessonNav.lesson) : undefined;
		return linesOfPart(whole ? { ...place, lines: whole.trimEnd().split('\n') } : place);
	});

	/** Returns the file's content with the edits of all earlier steps applied. */
	function textAtStep({ cluster, steps }: Lesson): string | undefined {
		let text = cluster.files?.find((file) => isSameLocation(file, place))?.text;
		const before = steps.filter(({ line }) => line < block.line).slice(0, -1);
		for (const action of before.flatMap(solutionOf)) {
			const applied = action.type === 'change' && isSameLocation(action, place) ? applyChange(action, text) : undefined;
			if (applied?.is === 'new') ({ text } = applied);
		}
		return text;
	}
</script>

<div class="file">
	<p>
		<strong>{shortPath(place.path)}</strong>
		{place.machine}{#if block.type === 'change' && block.change.isNew}, {FILE_TEXTS[settings.language].newFile}{/if}
	</p>
	<FileLines {lines} />
</div>

<style>
	.file {
		border: 1px solid var(--line-2);
		break-inside: avoid;
	}

	p {
		margin: 0;
		padding: 3pt 0.75rem;
		border-bottom: 1px solid var(--line);
		font: 400 8pt var(--mono);
	}

	.file :global(code) {
		font-size: 8pt;
	}
</style>
