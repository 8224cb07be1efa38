<!-- @component Loads the editor's UI strings, then renders the editor. -->
<script lang="ts">
	import type { EditorTexts } from '../../languages/en/editor.ts';
	import type { Session } from '../simulation/session/session.svelte.ts';
	import { useSettings } from '../settings/settings.svelte.ts';
	import Editor from './Editor.svelte';
	import { EDITOR_TEXTS, provideEditorTexts } from './texts.ts';

	interface Props {
		session: Session;
		/**
		 * True if the editor replaces the terminal. It then needs no close button, because the terminal tabs stay visible.
		 */
		isAlone?: boolean;
	}

	let { session, isAlone = false }: Props = $props();
	const settings = useSettings();
	/** Keep showing the previous language's strings until the new ones have loaded. */
	let last: EditorTexts | undefined;
	let texts = $derived.by(() => (last = EDITOR_TEXTS[settings.language].current?.editor ?? last));
	provideEditorTexts(() => texts!);
</script>

{#if texts}<Editor {session} {isAlone} />{/if}
