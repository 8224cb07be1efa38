<!--
	@component The menu of a task, service or volume. It shows details, and items that run a read-only command in a terminal. The
	footer previews the command.
-->
<script lang="ts">
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
	import type { Snippet } from 'svelte';
	import Icon from '../../ui/icons/Icon.svelte';
	import type { IconName } from '../../ui/icons/icons.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import MenuFrame from './MenuFrame.svelte';
	import { useOfferedTerminals } from './offered-terminals.ts';
	import type { Inspection } from './task-commands.ts';
	import { typeCommand } from './type-command.ts';

	interface Props {
		session: Session;
		mark: Element;
		name: string;
		/** Status text to show beside the name. */
		status: string;
		facts: readonly (readonly [label: string, value: string])[];
		/** A sentence to show below the details, or '' for none. */
		note: string;
		inspections: readonly Inspection[];
		onkey?: (event: KeyboardEvent) => boolean;
		onclose: (restoreFocus: boolean) => void;
		/** Additional menu items. */
		children?: Snippet;
	}

	const ICONS: Readonly<Record<Inspection['what'], IconName>> = {
		error: 'question',
		state: 'replicas',
		tasks: 'replicas',
		logs: 'list',
		files: 'list',
		inspect: 'search'
	};

	let {
		session,
		mark,
		name,
		status,
		facts,
		note,
		inspections: all,
		onkey = () => false,
		onclose,
		children
	}: Props = $props();
	const uid = $props.id();
	const app = useApp();
	let t = $derived(CLUSTER_TEXTS[app.settings.language].breaking.look);
	const isOffered = useOfferedTerminals();
	let inspections = $derived(
		session.machines.some(({ name }) => isOffered(name))
			? all.filter((inspection) => !('machine' in inspection) || isOffered(inspection.machine))
			: []
	);
	/** The menu item that is focused or hovered. */
	let pointed = $state<Inspection['what']>();
	let shown = $derived(inspections.find(({ what }) => what === pointed));

	function choose(inspection: Inspection): void {
		pointed = inspection.what;
		if (!('command' in inspection)) return;
		typeCommand(session, inspection.machine, inspection.command);
		app.openTerminal(inspection.machine);
		onclose(false);
	}
</script>

{#snippet foot()}
	<span id="{uid}-foot">
		{#if shown && 'command' in shown}
			<code>
				<span class="dollar">{shown.machine} $</span>{#each shown.command.split(' ') as word, i (i)}{' '}<span
						class="word"
					>
						{word}
					</span>{/each}
			</code>
		{:else if shown}
			{t.obstacle(shown.obstacle)}
		{/if}
	</span>
{/snippet}

<MenuFrame {mark} label={app.settings.t.fault.menu(name)} {onkey} {onclose} {...inspections.length > 0 && { foot }}>
	<p class="head"><strong>{name}</strong><span>{status}</span></p>
	{#each facts as [label, value] (label)}
		<p class="fact"><span>{label}</span><code>{value}</code></p>
	{/each}
	{#if note}<p class="fact">{note}</p>{/if}
	{#if inspections.length > 0}<p class="group">{t.types}</p>{/if}
	{#each inspections as inspection (inspection.what)}
		<button
			class="row"
			role="menuitem"
			tabindex="-1"
			aria-disabled={'obstacle' in inspection}
			aria-describedby="{uid}-foot"
			onfocus={() => (pointed = inspection.what)}
			onpointerenter={(event) => event.pointerType === 'mouse' && (pointed = inspection.what)}
			onclick={() => choose(inspection)}
		>
			<Icon name={ICONS[inspection.what]} /><span>{t.rows[inspection.what]}</span>
		</button>
	{/each}
	{#if children}
		<div class="more" role="group" onfocusin={() => (pointed = undefined)} onpointerenter={() => (pointed = undefined)}>
			{@render children()}
		</div>{/if}
</MenuFrame>

<style>
	.fact {
		display: flex;
		gap: 0.75rem;
		padding: 0.0625rem 0.625rem;
		color: var(--ink-2);
		font-size: 0.75rem;
		overflow-wrap: anywhere;
	}

	/* Prevent line breaks after the dashes of a flag. */
	.word {
		display: inline-block;
	}

	.fact span {
		flex: 0 0 5.5rem;
	}

	.fact code {
		color: var(--ink);
		user-select: text;
	}

	.more:has(:global(.row)) {
		margin-top: 0.375rem;
		padding-top: 0.375rem;
		border-top: 1px solid var(--line);
	}

	.row[aria-disabled='true']:not(:focus-visible) {
		background: none;
		color: var(--ink-3);
	}
</style>
