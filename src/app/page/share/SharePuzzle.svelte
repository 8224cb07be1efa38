<!-- @component The Share menu's row that turns a broken sandbox into a puzzle. -->
<script lang="ts" module>
	import { Lazy } from '../../ui/loading/lazy.svelte.ts';

	const PUZZLE_DIALOG = new Lazy(() => import('./PuzzleDialog.svelte'));
</script>

<script lang="ts">
	import { getAllContexts, mount, unmount } from 'svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { SHARE_TEXTS } from '../../work/links/texts.ts';
	import type { RowProps } from './row-props.ts';

	let { session, shared, close }: RowProps = $props();
	const settings = useSettings();
	const context = getAllContexts();
	let t = $derived(SHARE_TEXTS[settings.language]);

	async function open(): Promise<void> {
		const props = { session, shared, onclose: () => void unmount(dialog) };
		// Close the menu first, so that the dialog gives the focus back to the Share button.
		close();
		const module = await PUZZLE_DIALOG.request();
		const dialog = mount(module.default, { target: document.body, props, context });
	}
</script>

<!-- The lazy loader shows its own notice if it fails. -->
<button class="row" aria-haspopup="dialog" onclick={() => void open().catch(() => {})}>
	<Icon name="flag" />{t.puzzle}
</button>
<p>{t.puzzleHelp}</p>

<style>
	p {
		padding: 0.25rem 0.625rem;
		color: var(--ink-2);
	}
</style>
