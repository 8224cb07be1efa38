<!-- @component On-screen editor keys that are missing or hard to reach on a phone's keyboard. -->
<script lang="ts">
	import { startCompletion } from '@codemirror/autocomplete';
	import { indentLess, indentMore, redo, undo } from '@codemirror/commands';
	import type { Command } from '@codemirror/view';
	import { declineFocus } from '../ui/dom/decline-focus.ts';
	import Icon from '../ui/icons/Icon.svelte';
	import type { TextEditor } from './text-editor.ts';
	import { useEditorTexts } from './texts.ts';

	let { editor, vimKey }: { editor: TextEditor; vimKey: ((key: string) => Command) | undefined } = $props();
	const texts = useEditorTexts();
	let t = $derived(texts().phoneKeys);

	const COMMANDS = [
		['outdent', indentLess, 'outdent'],
		['indent', indentMore, 'indent'],
		['suggest', startCompletion, 'list'],
		['undo', undo, 'undo'],
		['redo', redo, 'redo']
	] as const;
	const SIGNS = [':', '-', '"'];

	function press(sign: string): void {
		if (!vimKey || !editor.run(vimKey(sign))) editor.type(sign);
	}
</script>

<div class="keys" role="group" aria-label={t.name}>
	{#if vimKey}
		<button type="button" onmousedown={declineFocus} onclick={() => editor.run(vimKey('<Esc>'))}>Esc</button>
	{/if}
	{#each COMMANDS.filter(([name]) => !vimKey || name !== 'suggest') as [name, command, icon] (name)}
		<button type="button" aria-label={t[name]} onmousedown={declineFocus} onclick={() => editor.run(command)}>
			<Icon name={icon} />
		</button>
	{/each}
	{#each SIGNS as sign (sign)}
		<button type="button" onmousedown={declineFocus} onclick={() => press(sign)}>{sign}</button>
	{/each}
</div>

<style>
	.keys {
		display: flex;
		flex: none;
		border-top: 1px solid var(--line);
		background: var(--sunk);
	}

	button {
		display: grid;
		flex: 1;
		place-items: center;
		min-height: var(--hit);
		font: 600 1rem/1 var(--mono);
	}

	button:active {
		background: var(--line);
	}

	button:focus-visible {
		outline-offset: -3px;
	}
</style>
