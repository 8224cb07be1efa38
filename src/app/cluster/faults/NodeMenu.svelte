<!--
	@component The menu of a machine or link, with items to open a terminal and to inject or repair faults. The footer
	shows the equivalent `fault` command.
-->
<script lang="ts">
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
	import { onMount } from 'svelte';
	import { markOfMachine } from '../../../core/view/machine-mark.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import MachineGlyph from '../../ui/icons/MachineGlyph.svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import MenuFrame from './MenuFrame.svelte';
	import type { MenuProps } from './menu-props.ts';
	import { FAULT_TOOLS } from './lazy.ts';
	import {
		linkRows,
		linksRows,
		machineRows,
		mainRows,
		moreRows,
		otherRows,
		whatIfRows,
		type MenuRow,
		type Page
	} from './menu-rows.ts';
	import SplitDialog from './SplitDialog.svelte';
	import type { ValueFault } from './values.ts';

	interface Props extends Pick<MenuProps, 'session' | 'machine' | 'mark' | 'onclose'> {
		/** Name of a running task on this machine. If set, the menu offers to kill the task's container. */
		task?: string;
		/** A shortcut key that was pressed in the task's menu. It's handled as soon as this menu opens. */
		letter?: string;
		/** Returns to the task's menu. */
		onback?: () => void;
	}

	let { session, machine, mark: anchor, task = '', letter = '', onback, onclose }: Props = $props();
	const app = useApp();
	const { settings, workspace } = app;
	let t = $derived(settings.t.fault);
	let own = $derived(CLUSTER_TEXTS[settings.language].breaking);
	let isOpen = true;
	let error = $state('');
	let isSplitting = $state(false);
	let valued = $state.raw<ValueFault | undefined>();
	// svelte-ignore state_referenced_locally
	const [linkA, linkB] = anchor.getAttribute('data-link')?.split(' ') ?? [];
	const first: Page = linkA !== undefined && linkB !== undefined ? { a: linkA, b: linkB } : 'machine';
	/** The stack of open submenus. The last entry is displayed. */
	let pages = $state.raw<readonly Page[]>([first]);
	let page = $derived(pages.at(-1)!);
	let mark = $derived(markOfMachine(session.facts.cluster, machine, session.shapeOf(machine)));
	let all = $derived(machineRows(session.facts.cluster, machine, task, own, (word) => t[word]));
	/** True on the pages where letters choose a fault, whichever of the two lists it. */
	let hasLetters = $derived(page === 'machine' || page === 'others');
	let questions = $derived(whatIfRows(session.facts.cluster, machine, own));
	/** The item that opens "What if?", where that's offered. */
	let whatIf = $derived<MenuRow[]>(
		workspace.onWhatIf && questions.breaks.length > 0
			? [{ key: 'W', icon: 'question', text: own.whatIf.open, page: 'whatIf' }]
			: []
	);
	let rows = $derived.by(() => {
		const { cluster } = session.facts;
		if (page === 'links') return linksRows(cluster, machine, own);
		if (page === 'more') return moreRows(cluster, machine, own);
		if (page === 'whatIf') return questions;
		if (page === 'others') return otherRows(all);
		return page === 'machine' ? mainRows(all, own) : linkRows(cluster, page, own);
	});
	let title = $derived(
		typeof page === 'string'
			? {
					machine: t.title,
					others: own.others,
					links: own.linkWith,
					more: own.more,
					whatIf: own.whatIf.title(machine)
				}[page]
			: own.link(page.a, page.b)
	);
	/** The menu item that is focused or hovered. */
	let shown = $state.raw<MenuRow | undefined>();
	let hasWayBack = $derived(pages.length > 1 || onback !== undefined);
	const close = (): void => onclose(true);

	onMount(() => {
		press(letter);
		return () => (isOpen = false);
	});

	function terminal(): void {
		app.openTerminal(machine);
		onclose(false);
	}

	function open(next: Page): void {
		shown = undefined;
		error = '';
		pages = [...pages, next];
	}

	function goBack(): void {
		shown = undefined;
		if (pages.length > 1) pages = pages.slice(0, -1);
		else onback?.();
	}

	async function choose(row: MenuRow): Promise<void> {
		if (row.page) open(row.page);
		else if (row.isSplit) isSplitting = true;
		else if (row.value) valued = row.value;
		else if (row.mishap) {
			const question = { machine, mishap: row.mishap };
			workspace.onWhatIf?.(question);
			close();
		} else if (row.fault !== undefined) {
			const answer = await session.fault(row.fault);
			error = answer.error ?? '';
			// Check `isOpen`, because another menu may have replaced this one while the fault was being applied.
			if (error === '' && isOpen) close();
		}
	}

	/** Activates the menu item with the given shortcut key. Returns false if there's no such item. */
	function press(pressed: string): boolean {
		const chosen = [...whatIf, ...all.repairs, ...all.breaks].find((row) => row.key === pressed);
		if (pressed === 'T') terminal();
		else if (chosen) void choose(chosen);
		return pressed === 'T' || chosen !== undefined;
	}

	function onkey({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
		if ((key === 'Escape' || key === 'ArrowLeft') && hasWayBack) goBack();
		else if (key === 'ArrowRight' && shown?.page) open(shown.page);
		else return hasLetters && !ctrlKey && !metaKey && !altKey && press(key.toUpperCase());
		return true;
	}
</script>

{#snippet item(row: MenuRow)}
	<button
		class="row"
		role="menuitem"
		aria-haspopup={row.page ? 'menu' : row.isSplit || row.value ? 'dialog' : undefined}
		tabindex="-1"
		onfocus={() => (shown = row)}
		onpointerenter={(event) => event.pointerType === 'mouse' && (shown = row)}
		onclick={() => void choose(row)}
	>
		<Icon name={row.icon} /><span>{row.text}</span>
		{#if row.key || row.page}
			<span class="end">
				{#if row.key}<span class="key">{row.key}</span>{/if}
				{#if row.page}<Icon name="chevron-right" size={14} />{/if}
			</span>
		{/if}
	</button>
{/snippet}

{#if isSplitting}
	<SplitDialog {session} side={[machine]} isChosen onclose={close} />
{:else if valued}
	{#if FAULT_TOOLS.current}<FAULT_TOOLS.current.ValueDialog {session} fault={valued} onclose={close} />{/if}
{:else}
	<MenuFrame mark={anchor} label={page === 'machine' ? t.menu(machine) : title} {page} {onkey} {onclose}>
		{#if hasWayBack}
			<button class="row back" role="menuitem" tabindex="-1" onfocus={() => (shown = undefined)} onclick={goBack}>
				<Icon name="chevron-left" /><span>{own.back}</span>
			</button>
		{/if}
		{#if page === 'machine'}
			<p class="head">
				<MachineGlyph {mark} /><strong>{machine}</strong><span>
					{mark.state === 'none' ? t.role.machine : t.role[mark.shape]}{mark.address ? `${t.comma}${mark.address}` : ''}
				</span>
			</p>
			<button
				class="row"
				role="menuitem"
				tabindex="-1"
				onfocus={() => (shown = undefined)}
				onpointerenter={(event) => event.pointerType === 'mouse' && (shown = undefined)}
				onclick={terminal}
			>
				<Icon name="terminal" /><span>{t.terminal}</span><span class="end"><span class="key">T</span></span>
			</button>
			{#each whatIf as row (row.key)}{@render item(row)}{/each}
		{/if}
		{#if rows.repairs.length > 0}
			<p class="group">{t.mend}</p>
			{#each rows.repairs as row (row.fault)}{@render item(row)}{/each}
		{/if}
		{#if rows.breaks.length > 0}
			<p class="group">{title}</p>
			{#each rows.breaks as row (row.text)}{@render item(row)}{/each}
		{/if}
		{#snippet foot()}
			{#if error}<span class="error">{error}</span>{:else if shown?.fault !== undefined || shown?.value}<span
					class="dollar"
				>
					$
				</span>
				<code>fault {shown.fault ?? `${shown.value?.prefix} …`}</code><span class="key end">
					↵
				</span>{:else if page === 'whatIf'}{own.whatIf.onCopy}{:else}<code>
					{page === 'machine' || typeof page === 'string' ? machine : `${page.a}-${page.b}`}
				</code>{/if}
		{/snippet}
	</MenuFrame>
{/if}

<style>
	.back {
		color: var(--ink-2);
	}

	.error {
		color: var(--bad-ink);
	}
</style>
