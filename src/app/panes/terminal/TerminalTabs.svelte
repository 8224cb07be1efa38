<!-- @component Tabs for the machines, the other panes and the editor. Adds a machine menu if some tabs are out of view. -->
<script lang="ts">
	import MachineGlyph from '../../ui/icons/MachineGlyph.svelte';
	import type { PaneName } from '../../simulation/session/pane-names.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import MachineMenu from './MachineMenu.svelte';
	import { markOf, conditionLabel } from './marks.ts';

	interface Props {
		session: Session;
		/** The machines that get a tab, in addition to the active machine. Empty means all machines. */
		offered: readonly string[];
		/** Machines whose terminals are in view. */
		columns: readonly string[];
		panes: readonly PaneName[];
		/** The editor's position relative to the terminal, or undefined if editing is disabled. */
		editor: 'closed' | 'beside' | 'instead' | undefined;
		/** In a puzzle, the machines that it's about. The others of a large cluster wait in the menu. */
		named: readonly string[] | undefined;
	}

	let { session, offered, columns, panes, editor, named }: Props = $props();
	const settings = useSettings();
	let t = $derived(settings.t.terminal);
	let terminals = $derived(session.terminals);

	let tabs = $derived.by(() => {
		// While the session is starting, take the machines from the cluster's definition.
		const machines = session.machines.length > 0 ? session.machines : (session.shape?.machines ?? []);
		return machines
			.filter(({ name }) => offered.length === 0 || offered.includes(name) || name === terminals.shown)
			.map(({ name }) => {
				const mark = markOf(session, name);
				const news = conditionLabel(mark, t) ?? (terminals.unread.has(name) ? t.newOutput : undefined);
				return { name, mark, label: news ? `${name}, ${news}` : name };
			});
	});
	let shown = $derived(terminals.shown || tabs[0]?.name);
	/** The most machines that all keep their tabs in a puzzle. With more, only the named and the two latest do. */
	const FEW = 3;
	let latest: readonly (string | undefined)[] = [];
	let listed = $derived.by(() => {
		latest = [shown, latest.find((name) => name !== shown) ?? tabs.find(({ name }) => name !== shown)?.name];
		if (!named || tabs.length <= FEW) return tabs;
		return tabs.filter(({ name }) => [latest, columns, named].some((list) => list.includes(name)));
	});
	let pane = $derived(editor === 'instead' ? undefined : terminals.pane);
	let hasTerminals = $derived(editor !== 'instead' && !pane);

	let machineList: HTMLElement;
	let room = $state.raw<DOMRectReadOnly | undefined>();
	let isCrowded = $state(false);
	// Scroll the active tab into view, because a terminal can also be opened from a diagram.
	$effect(() => {
		void [room, listed.length];
		const tab = machineList.querySelector(`[data-machine="${terminals.shown}"]`);
		// Measure in the next frame, to avoid a forced layout during the initial render.
		const frame = requestAnimationFrame(() => {
			isCrowded = machineList.scrollWidth > machineList.clientWidth + 8;
			if (tab) scrollToTab(tab);
		});
		return () => cancelAnimationFrame(frame);
	});

	/** Scrolls the tab list. Avoids `scrollIntoView`, which would also scroll an embed's host page. */
	function scrollToTab(tab: Element): void {
		const list = machineList.getBoundingClientRect();
		const { left, right } = tab.getBoundingClientRect();
		machineList.scrollLeft +=
			left < list.left ? Math.floor(left - list.left) : Math.ceil(Math.max(0, right - list.right));
	}

	function open(name: string): void {
		terminals.show(name);
		if (!settings.hasTouch) terminals.screens.focus(name);
	}

	/**
	 * Moves between tabs with the arrow keys. The editor's tab is focused but not activated, because the editor would
	 * take the focus.
	 */
	function arrows(event: KeyboardEvent): void {
		const way = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
		const all = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>('[role=tab]')];
		const next = all[(all.indexOf(event.target as HTMLElement) + way + all.length) % all.length];
		if (!way || !next) return;
		event.preventDefault();
		const { machine, pane } = next.dataset;
		if (machine) terminals.show(machine);
		else if (pane) terminals.showPane(pane as PaneName);
		next.focus();
	}
</script>

<div class="tabs" role="tablist" tabindex="-1" aria-label={t.machines} onkeydown={arrows}>
	<div class={['machines', { crowded: isCrowded }]} bind:this={machineList} bind:contentRect={room}>
		{#each listed as { name, mark, label } (name)}
			<button
				role="tab"
				class={[
					'tab',
					{
						beside: hasTerminals && columns.includes(name),
						idle: mark.condition === 'down' || mark.condition === 'off'
					}
				]}
				aria-selected={hasTerminals && name === shown}
				aria-label={label}
				tabindex={hasTerminals && name === shown ? 0 : -1}
				data-machine={name}
				onclick={() => open(name)}
			>
				<MachineGlyph {mark} size={15} />
				<span>{name}</span>
				{#if terminals.unread.has(name)}<span class="dot"></span>{/if}
			</button>
		{/each}
	</div>
	{#if tabs.length > 0}
		{#each panes as name (name)}
			<button
				role="tab"
				class="tab word"
				aria-selected={pane === name}
				tabindex={pane === name ? 0 : -1}
				data-pane={name}
				onclick={() => terminals.showPane(name)}
			>
				{settings.t.panes[name]}
			</button>
		{/each}
		<!-- An editor beside the terminal has its own tabs, so this one would be a second tab for the same thing. -->
		{#if editor && editor !== 'beside'}
			<button
				role="tab"
				class="tab word"
				aria-selected={editor === 'instead'}
				aria-expanded={editor !== 'closed'}
				tabindex={editor === 'instead' ? 0 : -1}
				data-files
				onclick={() => session.files.show()}
			>
				{settings.t.editor.tab}
			</button>
		{/if}
	{/if}
</div>
{#if isCrowded || listed.length < tabs.length}<MachineMenu
		machines={tabs}
		others={tabs.length - listed.length}
		shown={terminals.shown}
		onopen={open}
	/>{/if}

<style>
	.tabs {
		display: flex;
		flex: 1;
		min-width: 0;
	}

	.machines {
		display: flex;
		min-width: 0;
		overflow-x: auto;
		scrollbar-width: none;
	}

	.crowded {
		border-right: 1px solid var(--line-2);
	}

	.tab {
		position: relative;
		display: inline-flex;
		align-items: center;
		gap: 0.375rem;
		flex: none;
		padding: 0 var(--tab-padding);
		color: var(--ink-2);
		font: 400 0.8125rem/1 var(--mono);
	}

	.word {
		font-family: var(--sans);
		font-weight: 500;
		white-space: nowrap;
	}

	@media (hover: hover) {
		.tab:hover {
			color: var(--ink);
			background: var(--line);
		}
	}

	/* `.beside` marks a tab whose pane is visible but not active. */
	.beside,
	.tab[aria-selected='true'] {
		background: var(--term-bg);
		color: var(--ink);
	}

	.tab[aria-selected='true'] {
		font-weight: 600;
	}

	.tab[aria-selected='true']::before {
		content: '';
		position: absolute;
		inset: 0 0 auto;
		height: 4px;
		border: 0.75px solid var(--outline);
		background: var(--honey);
	}

	.tab:focus-visible {
		outline-offset: -3px;
	}

	.idle {
		color: var(--ink-3);
	}

	/* Place the unread dot in the tab's padding, so that it doesn't shift the tabs. */
	.dot {
		position: absolute;
		top: calc(50% - 0.625rem);
		right: 0.1875rem;
		width: 6px;
		height: 6px;
		border-radius: 50%;
		background: var(--d1);
	}
</style>
