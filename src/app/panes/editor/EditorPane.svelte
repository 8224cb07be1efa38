<!-- @component The editor for the machines' files. It fills its place. -->
<script lang="ts">
	import type { EditorTexts } from '../../../languages/en/editor.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../page/settings/settings.svelte.ts';
	import Editor from './Editor.svelte';
	import { EDITOR_WORDS, provideWords } from './words.ts';

	interface Props {
		session: Session;
		/** It stands in the terminal's place, whose tabs lead back. */
		isAlone?: boolean;
	}

	let { session, isAlone = false }: Props = $props();
	const settings = useSettings();
	/** Those of the language before stay until the new ones are there. */
	let last: EditorTexts | undefined;
	let words = $derived.by(() => (last = EDITOR_WORDS[settings.language].now?.editor ?? last));
	provideWords(() => words!);
</script>

{#if words}<Editor {session} {isAlone} />{/if}
