<!-- @component Tabs of the machines, and the terminal of one of them (or of several side by side). Takes the session. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import { markOfMachine } from '../../core/view/machine-mark.ts';
	import Icon from '../icons/Icon.svelte';
	import MachineGlyph from '../icons/MachineGlyph.svelte';
	import { BENCH, SMALL_SCREEN, TERMINAL, WEB_PANE } from '../parts.ts';
	import type { Session } from '../session.svelte.ts';
	import { useApp } from '../state.svelte.ts';
	import FirstPrompt from './FirstPrompt.svelte';
	import MachineMenu from './MachineMenu.svelte';
	import { tokenFor } from './carried.ts';
	import { dropEarlyPage } from './early/take-over.ts';
	import { explainTraps, plainPunctuation } from './punctuation.ts';
	import Terminal from './Terminal.svelte';

	/**
	 * @param aside stands at the end of the bar, in place of the buttons
	 * @param offered machines that have a tab, even if another one is in view; [] for all
	 * @param takesFiles whether files can be put into a machine's folder
	 */
	let {
		session,
		aside,
		offered = [],
		takesFiles = true
	}: { session: Session; aside?: Snippet; offered?: readonly string[]; takesFiles?: boolean } = $props();
	const app = useApp();
	let t = $derived(app.t.terminal);
	let touch = $derived(app.touch);

	$effect(() => {
		if (session.stopped || session !== app.lessonSession) dropEarlyPage();
	});
	/**
	 * What a new sandbox was started from, until its live terminal takes the keys. All of them begin with the same prompt. In
	 * other pages, the terminal may have to refuse keys.
	 */
	let prompted = $state.raw<Session['begun']>();
	$effect(() => {
		const { begun } = session;
		if (
			session.phase === 'starting' &&
			!touch &&
			!aside &&
			begun &&
			!begun.lesson &&
			begun.recording.inputs.length === 0
		)
			prompted = begun;
	});

	/** Side by side where there is room; else the active one. */
	let columns = $derived(
		app.touch || app.layout === 'sheet'
			? session.columns.machines.filter((name) => name === session.shown)
			: session.columns.machines
	);

	let tabs = $derived.by(() => {
		void session.version;
		// While they're starting, it's known which ones there will be.
		const machines = session.machines.length > 0 ? session.machines : (session.shape?.machines ?? []);
		return machines
			.filter(({ name }) => offered.length === 0 || offered.includes(name) || name === session.shown)
			.map(({ name }) => ({ name, mark: markOfMachine(session.cluster, name, session.shapeOf(name)) }));
	});
	let shown = $derived(session.shown || tabs[0]?.name);
	let firstWorker = $derived(tabs.findIndex((tab) => tab.mark.shape === 'worker'));

	/** More tabs than this rarely fit. */
	const MOST_TABS = 10;
	let tabList = $state<HTMLElement>();
	// A terminal may have been opened from a diagram, while its tab is out of sight.
	$effect(() => {
		void app.layout;
		const tab = tabList?.querySelector(`[data-machine="${session.shown}"]`);
		// Scrolling at once would lay out a new page in the task that has made it.
		const frame = requestAnimationFrame(() => tab && scrollToTab(tab));
		return () => cancelAnimationFrame(frame);
	});

	/** `scrollIntoView` would also scroll the page around an embedded lab. */
	function scrollToTab(tab: Element): void {
		if (!tabList) return;
		const list = tabList.getBoundingClientRect();
		const { left, right } = tab.getBoundingClientRect();
		tabList.scrollLeft += left < list.left ? Math.floor(left - list.left) : Math.ceil(Math.max(0, right - list.right));
	}

	/** Waits 300 ms before it says that something is being waited for. */
	let slow = $state(false);
	$effect(() => {
		if (session.phase === 'live') {
			slow = false;
			return;
		}
		const timer = setTimeout(() => (slow = true), 300);
		return () => clearTimeout(timer);
	});

	function condition(name: string, what: string): string {
		if (what === 'down') return `, ${t.down}`;
		if (what === 'off') return `, ${t.noPower}`;
		if (what === 'paused') return `, ${t.paused}`;
		return session.unread.has(name) ? `, ${t.newOutput}` : '';
	}

	function open(name: string): void {
		session.show(name);
		if (!touch) session.screens.focus(name);
	}

	function arrows(event: KeyboardEvent): void {
		const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
		if (!step || tabs.length === 0) return;
		event.preventDefault();
		// The browser is the last tab.
		const at = session.web.shown ? tabs.length : tabs.findIndex((tab) => tab.name === session.shown);
		const next = tabs[(at + step + tabs.length + 1) % (tabs.length + 1)];
		if (next) session.show(next.name);
		else session.web.shown = true;
		const wanted = next ? `[data-machine="${next.name}"]` : '[data-web]';
		(event.currentTarget as HTMLElement).querySelector<HTMLElement>(wanted)?.focus();
	}

	/** What another terminal has printed for this one. */
	let token = $derived.by(() => {
		const found = session.web.shown
			? undefined
			: tokenFor(session.shown, session.tokens, session.reader(session.shown) !== undefined);
		const isCommand = found && found.text !== found.token;
		// A machine that is in a swarm can't join one.
		return isCommand && tabs.find(({ name }) => name === session.shown)?.mark.state !== 'none' ? undefined : found;
	});
	let insertText = $derived.by(() => {
		if (!token) return undefined;
		if (token.text !== token.token) return t.insertCommand(token.from, token.isForManagers);
		return token.token.startsWith('SWMKEY') ? t.insertKey(token.from) : t.insertToken(token.from);
	});
	function insertToken(): void {
		session.insertToken(session.shown);
		if (!touch) session.screens.focus(session.shown);
	}

	let small = $derived(touch ? SMALL_SCREEN.now : undefined);
	let phoneInput = $state<{ focus: () => void }>();
	/** What was copied is said for four seconds. */
	let copied = $derived(
		session.copied &&
			(session.copied.lines === undefined
				? t.notCopied
				: session.copied.lines === 0
					? t.nothingToCopy
					: t.copied(session.copied.lines))
	);
	$effect(() => {
		if (!session.copied) return;
		const timer = setTimeout(() => (session.copied = undefined), session.copied.lines === undefined ? 12_000 : 4000);
		return () => clearTimeout(timer);
	});

	let pane: HTMLElement;
	$effect(() => (aside || !takesFiles ? undefined : TERMINAL.loaded?.takeDroppedFiles(pane, session, app)));

	let traps = $derived(explainTraps(session.pasted?.text ?? ''));

	function fixPasted(): void {
		const pasted = session.pasted;
		if (!pasted) return;
		session.pasted = undefined;
		session.input(pasted.machine, '\x05\x15');
		session.screens.type(pasted.machine, plainPunctuation(pasted.text));
		session.screens.focus(pasted.machine);
	}
</script>

<section class="pane" id="terminal" bind:this={pane} aria-label={app.t.pane.terminal}>
	<div class="bar" class:touch>
		<div class="tabs" role="tablist" bind:this={tabList} tabindex="-1" aria-label={t.machines} onkeydown={arrows}>
			{#each tabs as { name, mark }, i (name)}
				{#if i > 0 && i === firstWorker}<span class="gap" role="presentation"></span>{/if}
				<button
					role="tab"
					class="tab"
					class:beside={!session.web.shown && columns.includes(name)}
					class:idle={mark.condition === 'down' || mark.condition === 'off'}
					aria-selected={!session.web.shown && name === shown}
					aria-label={`${name}${condition(name, mark.condition)}`}
					tabindex={!session.web.shown && name === shown ? 0 : -1}
					data-machine={name}
					onclick={() => open(name)}
				>
					<MachineGlyph {mark} size={15} />
					<span>{name}</span>
					{#if session.unread.has(name)}<span class="dot"></span>{/if}
				</button>
			{/each}
			{#if tabs.length > 0}
				<span class="gap" role="presentation"></span>
				<button
					role="tab"
					class="tab"
					aria-selected={session.web.shown}
					tabindex={session.web.shown ? 0 : -1}
					data-web
					onclick={() => (session.web.shown = true)}><Icon name="web" size={15} /><span>{app.t.web.tab}</span></button
				>
			{/if}
		</div>
		{#if tabs.length > MOST_TABS}
			<MachineMenu machines={tabs} shown={session.shown} {condition} onopen={open} />
		{/if}
		{@render aside?.()}
		{#if !aside && !session.web.shown && session.phase === 'live'}
			{#if takesFiles}
				<button
					class="icon-button"
					aria-label={t.addFiles}
					title={t.addFiles}
					onclick={() => TERMINAL.now?.chooseFiles(session, app)}><Icon name="open" /></button
				>
			{/if}
			<button
				class="icon-button"
				aria-label={t.copy}
				title={`${t.copy} (Ctrl+Shift+C)`}
				onclick={() => void session.screens.copy(session.shown)}><Icon name="copy" /></button
			>
		{/if}
		{#if !touch && !aside}
			<span class="leave" aria-hidden="true">
				<span
					>{#each t.leave.split(/(Esc|Tab)/) as part, i (i)}{#if part === 'Esc' || part === 'Tab'}<span class="key"
								>{part}</span
							>{:else}{part}{/if}{/each}</span
				>
			</span>
			{#if app.layout !== 'sheet' && session.machines.length > 1}
				<button
					class="icon-button"
					aria-label={app.t.pane.split}
					title={session.canSplit ? app.t.pane.split : app.t.pane.splitFull}
					disabled={!session.canSplit}
					onclick={() => {
						session.split();
						session.screens.focus(session.shown);
					}}><Icon name="columns" /></button
				>
			{/if}
			<button
				class="icon-button"
				aria-label={app.enlarged === 'terminal' ? app.t.pane.shrink : app.t.pane.enlarge}
				title={`${app.enlarged === 'terminal' ? app.t.pane.shrink : app.t.pane.enlarge} (F)`}
				aria-pressed={app.enlarged === 'terminal'}
				onclick={() => (app.enlarged = app.enlarged === 'terminal' ? undefined : 'terminal')}
			>
				<Icon name={app.enlarged === 'terminal' ? 'shrink' : 'expand'} />
			</button>
		{/if}
	</div>
	{#if session.pasted}
		<div class="note pasted" role="status">
			<Icon name="question" size={18} />
			<span>{t.pasted(traps.chinese, traps.needs)}</span>
			<button class="button small" onclick={fixPasted}>{t.fixPasted}</button>
			<button class="icon-button" aria-label={app.t.recording.dismiss} onclick={() => (session.pasted = undefined)}>
				<Icon name="cross" size={14} />
			</button>
		</div>
	{/if}
	{#if session.lookedAt && BENCH.loaded}<BENCH.loaded.PastNote {session} />{/if}
	<!-- A tap leads to the field below. -->
	<!-- svelte-ignore a11y_click_events_have_key_events, a11y_interactive_supports_focus -->
	<div
		class="screen"
		role="tabpanel"
		onclick={() => phoneInput?.focus()}
		aria-label={session.web.shown ? app.t.web.tab : t.label(session.shown)}
	>
		{#if session.phase === 'starting'}
			{#if slow}
				<p class="starting" role="status">
					<svg width="58" height="20" viewBox="0 0 58 20" aria-hidden="true">
						{#each [0, 1, 2] as n (n)}
							<path transform="translate({n * 19 + 1} 0)" class="fill-{n}" d="M9 1 16.8 5.5v9L9 19 1.2 14.5v-9z" />
						{/each}
					</svg>
					{session.status.replaying
						? t.replaying(session.status.replaying.done, session.status.replaying.of)
						: t.starting(session.expected)}
				</p>
			{/if}
		{:else if session.web.shown}
			{@const web = WEB_PANE.now}
			{#if web}<web.default {session} />{/if}
		{:else}
			{#each columns as machine (machine)}
				{@const mark = tabs.find((tab) => tab.name === machine)?.mark}
				<div
					class="column"
					class:active={machine === session.shown}
					role="group"
					aria-label={t.label(machine)}
					data-terminal={machine}
					onfocusin={() => session.show(machine)}
				>
					{#if columns.length > 1 && mark}
						<p class="head">
							<MachineGlyph {mark} size={14} /><span>{machine}</span>
							<button
								class="icon-button"
								aria-label={app.t.pane.closeColumn(machine)}
								title={app.t.pane.closeColumn(machine)}
								onclick={() => session.closeColumn(machine)}><Icon name="cross" size={13} /></button
							>
						</p>
					{/if}
					<div class="place">
						<Terminal {session} {machine} />
						{#if mark && (mark.condition === 'down' || mark.condition === 'off' || mark.condition === 'paused')}
							<p class="condition">
								<MachineGlyph {mark} size={15} />
								{machine}{condition(machine, mark.condition)}
							</p>
						{:else if !touch && insertText && machine === session.shown}
							<button class="button small insert" onclick={insertToken}
								>{insertText}<span class="key" aria-hidden="true">F2</span></button
							>
						{/if}
					</div>
				</div>
			{/each}
		{/if}
		{#if prompted && prompted === session.begun && !session.stopped}
			{@const [first] = prompted.recording.cluster.machines}
			<FirstPrompt machine={first!.name} onend={() => (prompted = undefined)} />
		{/if}
	</div>
	<p class="copied" role="status">{copied}</p>
	{#if small && session.phase === 'live' && !session.web.shown}
		<small.PhoneInput {session} {token} {insertText} bind:this={phoneInput} />
	{/if}
</section>

<style>
	.pane {
		position: relative;
		display: flex;
		flex-direction: column;
		min-width: 0;
		min-height: 0;
		background: var(--term-bg);
	}

	.bar {
		display: flex;
		align-items: stretch;
		flex: none;
		height: 2.125rem;
		padding-right: 0.5rem;
		border-bottom: 1px solid var(--line);
		background: var(--sunk);
	}

	.tabs {
		display: flex;
		flex: auto;
		min-width: 0;
		overflow-x: auto;
		scrollbar-width: none;
	}

	.tab {
		position: relative;
		display: inline-flex;
		align-items: center;
		gap: 0.5rem;
		flex: none;
		padding: 0 1.125rem;
		border-right: 1px solid transparent;
		border-left: 1px solid transparent;
		color: var(--ink-2);
		font: 400 0.8125rem/1 var(--mono);
	}

	.tab:hover {
		color: var(--ink);
		background: var(--line);
	}

	.tab[aria-selected='true'] {
		border-color: var(--line);
		background: var(--term-bg);
		color: var(--ink);
		font-weight: 600;
		box-shadow: 0 1px 0 var(--term-bg);
	}

	.tab[aria-selected='true']::before {
		content: '';
		position: absolute;
		inset: -1px -1px auto;
		height: 4px;
		border: 0.75px solid var(--outline);
		background: var(--honey);
	}

	/* Shown in a column, but not the active one. */
	.beside[aria-selected='false'] {
		border-color: var(--line);
		background: var(--term-bg);
		color: var(--ink);
	}

	.tab:focus-visible {
		outline-offset: -3px;
	}

	.idle {
		color: var(--ink-3);
	}

	.gap {
		flex: none;
		width: 1px;
		margin: 0.5rem 0.5rem;
		background: var(--line);
	}

	.dot {
		width: 7px;
		height: 7px;
		border-radius: 50%;
		background: var(--d1);
	}

	/* Gives its room to the tabs: where they need it, it wraps to a second line, which nobody sees. */
	.leave {
		display: flex;
		flex: 0 1000 auto;
		flex-wrap: wrap;
		min-width: 0;
		overflow: hidden;
	}

	.leave::before {
		content: '';
		height: 100%;
	}

	.leave > span {
		align-self: center;
		padding: 0 0.625rem;
		color: var(--ink-2);
		font-size: 0.75rem;
		white-space: nowrap;
	}

	.bar :global(.frame) {
		flex: none;
		align-items: center;
	}

	.bar .icon-button {
		flex: none;
		align-self: center;
		height: 1.75rem;
		width: 1.75rem;
	}

	.screen {
		position: relative;
		display: flex;
		flex: 1;
		min-height: 0;
		overflow: hidden;
	}

	.column {
		display: flex;
		flex: 1;
		flex-direction: column;
		min-width: 0;
	}

	.column + .column {
		border-left: 1px solid var(--line);
	}

	.head {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		height: 1.75rem;
		padding: 0 0.25rem 0 0.75rem;
		border-bottom: 1px solid var(--line);
		color: var(--ink-2);
		font: 400 0.78125rem/1 var(--mono);
	}

	.head span {
		flex: 1;
	}

	.head .icon-button {
		width: 1.5rem;
		height: 1.5rem;
	}

	.active > .head {
		background: var(--honey-soft);
		color: var(--ink);
		font-weight: 600;
	}

	.place {
		position: relative;
		flex: 1;
		min-height: 0;
	}

	.condition {
		position: absolute;
		right: 1rem;
		bottom: 0.75rem;
		display: flex;
		align-items: center;
		gap: 0.5rem;
		padding: 0.25rem 0.75rem;
		border: 1px dashed var(--line-2);
		border-radius: 6px;
		background: var(--term-bg);
		color: var(--ink-2);
		font: 400 0.78125rem/1.5 var(--mono);
		pointer-events: none;
	}

	.insert {
		position: absolute;
		right: 1.25rem;
		bottom: 0.875rem;
	}

	.copied {
		position: absolute;
		z-index: 10;
		top: 2.75rem;
		right: 0.75rem;
		max-width: 26rem;
		padding: 0.375rem 0.75rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--raise);
		box-shadow: var(--shadow);
	}

	.copied:empty {
		padding: 0;
		border: 0;
		box-shadow: none;
	}

	.pasted {
		align-items: center;
		border-radius: 0;
	}

	.pasted > span {
		flex: 1;
	}

	.starting {
		position: absolute;
		display: grid;
		gap: 0.625rem;
		padding: 1.25rem 1rem;
		color: var(--ink-2);
		font-size: 0.875rem;
	}

	.starting path {
		fill: transparent;
		stroke: var(--outline);
		stroke-width: 1.4;
		stroke-linejoin: round;
		animation: fill 400ms var(--e-out) forwards;
	}

	.starting .fill-1 {
		--cell: var(--honey);
		animation-delay: 400ms;
	}

	.starting .fill-2 {
		animation-delay: 800ms;
	}

	@keyframes fill {
		to {
			fill: var(--cell, var(--ink));
		}
	}

	.touch {
		/* The hairline is part of it: what is left is the least that a thumb hits. */
		height: calc(2.75rem + 1px);
		padding: 0;
	}

	.touch .icon-button {
		width: var(--hit);
		height: var(--hit);
	}

	.touch .tab {
		padding: 0 1rem;
		font-size: 0.875rem;
	}

	@media (max-width: 1023.98px) {
		.leave {
			display: none;
		}
	}
</style>
