<!-- @component The terminal menu: the tabs that a puzzle doesn't need, copy, add files, split and maximize. -->
<script lang="ts">
	import Icon from '../../ui/icons/Icon.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import Popover from '../../ui/widgets/Popover.svelte';
	import { chooseFiles } from './add-files.ts';
	import type { SideTab } from './used-panes.ts';

	interface Props {
		session: Session;
		takesFiles: boolean;
		/** The tabs that wait in this menu until `onopen` is called for them. */
		waiting: readonly SideTab[];
		onopen: (tab: SideTab) => void;
	}

	let { session, takesFiles, waiting, onopen }: Props = $props();
	const app = useApp();
	const { settings, workspace } = app;
	let t = $derived(settings.t);
	let terminals = $derived(session.terminals);
	let isEnlarged = $derived(workspace.enlarged === 'terminal');
	let isLive = $derived(session.phase === 'live');
	let open = $state(false);
	let button = $state<HTMLElement>();

	const choose = (act: () => unknown) => (): void => {
		open = false;
		button?.focus();
		act();
	};

	function split(): void {
		terminals.split();
		if (!settings.hasTouch) terminals.screens.focus(terminals.shown);
	}

	const toggleSize = (): void => void (workspace.enlarged = isEnlarged ? undefined : 'terminal');
</script>

{#if isEnlarged && !settings.touch}
	<button class="icon-button" aria-label={t.pane.shrink} title={`${t.pane.shrink} (Alt+Z)`} onclick={toggleSize}>
		<Icon name="shrink" />
	</button>
{/if}
<Popover bind:open label={t.terminal.menu} align="end">
	{#snippet trigger(opens)}
		<button class="icon-button" aria-label={t.terminal.menu} title={t.terminal.menu} bind:this={button} {@attach opens}>
			<Icon name="more" />
		</button>
	{/snippet}
	{#each waiting as tab (tab)}
		<button class="row" role="menuitem" data-waiting={tab} onclick={choose(() => onopen(tab))}>
			<Icon name={tab === 'files' ? 'edit' : 'web'} />{tab === 'files' ? t.editor.tab : t.panes[tab]}
		</button>
	{/each}
	<button
		class="row"
		role="menuitem"
		disabled={!isLive}
		onclick={choose(() => terminals.screens.copy(terminals.shown))}
	>
		<Icon name="copy" />{t.terminal.copy}{#if !settings.touch}<kbd aria-hidden="true">Ctrl+Shift+C</kbd>{/if}
	</button>
	{#if takesFiles}
		<button class="row" role="menuitem" disabled={!isLive} onclick={choose(() => chooseFiles(session, app))}>
			<Icon name="open" />{t.terminal.addFiles}
		</button>
	{/if}
	{#if !settings.touch && settings.layout !== 'sheet' && session.machines.length > 1}
		<button
			class="row"
			role="menuitem"
			title={terminals.canSplit ? undefined : t.pane.splitFull}
			disabled={!terminals.canSplit}
			onclick={choose(split)}
		>
			<Icon name="columns" />{t.pane.split}
		</button>
	{/if}
	<button class="row" role="menuitem" onclick={choose(toggleSize)}>
		<Icon name={isEnlarged ? 'shrink' : 'expand'} />{isEnlarged
			? t.pane.shrink
			: t.pane.enlarge}{#if !settings.touch}<kbd aria-hidden="true">Alt+Z</kbd>{/if}
	</button>
</Popover>

<style>
	.row {
		white-space: nowrap;
	}

	kbd {
		margin-left: auto;
		padding-left: 1.5rem;
		font-size: 0.75rem;
	}
</style>
