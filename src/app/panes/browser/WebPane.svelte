<!-- @component The Browser tab: an address bar with suggestions, and the page loaded from the simulated cluster. -->
<script lang="ts">
	import { IDLE_CONNECTION_MS } from '../../../core/world/outside/page.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { parseAddress, formatAddress, suggestedAddresses, withLogin } from './address.ts';
	import { sandboxFlags } from './sandbox-flags.ts';
	import { frameSource, requestOf } from './page-source.ts';
	import SignIn from './SignIn.svelte';
	import VisitorsSwitch from './VisitorsSwitch.svelte';
	import { WEB_TEXTS } from './texts.ts';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let t = $derived(WEB_TEXTS[settings.language]);
	let web = $derived(session.web);
	let result = $derived(web.result);
	const list = $props.id();
	/** Maximum number of suggested addresses on the blank page. */
	const MAX_LINKS = 6;

	let suggestions = $derived(suggestedAddresses(session.facts.cluster));
	/** Not derived, because a page may finish loading after this pane has closed. */
	const machine = (): string => web.address.machine || (session.machines[0]?.name ?? '');
	let shown = $derived(
		web.chosen ? formatAddress({ ...web.address, machine: machine() }) : (suggestions[0] ?? machine())
	);

	/** The response whose login prompt the learner has cancelled. */
	let cancelled = $state.raw<typeof result>();

	let field: HTMLElement;
	let goButton: HTMLElement;
	$effect(() => {
		if (!web.wantsFocus) return;
		web.wantsFocus = false;
		// On touch screens, focus the button instead, because the keyboard would cover the page.
		(settings.hasTouch ? goButton : field).focus();
	});

	const addressOf = (name: string): string => session.machines.find((known) => known.name === name)?.address ?? name;

	function submit(event: Event): void {
		event.preventDefault();
		go(web.draft?.trim() || shown);
	}

	/** The first click selects everything, as in a real address bar. */
	function selectAll(event: MouseEvent & { currentTarget: HTMLInputElement }): void {
		if (document.activeElement === event.currentTarget) return;
		event.preventDefault();
		event.currentTarget.focus();
		event.currentTarget.select();
	}

	function go(text: string): void {
		// Take back the height that the editor has borrowed.
		session.terminals.showPane('web');
		// Resolve a bare path against the current site.
		const url = text.startsWith('/') ? shown.replace(/\b\/.*/, '') + text : text;
		const address = parseAddress(url, session.machines, machine());
		if (!address) return void web.load({ url, method: 'GET', body: '' });
		web.address = address;
		web.draft = undefined;
		web.chosen = true;
		void web.open(web.address.host?.trim() ?? addressOf(web.address.machine)).then(showAddress);
	}

	function reconnect(): void {
		void web.load({ url: result!.url, method: 'GET', body: '', connection: 'new' }).then(showAddress);
	}

	function signIn(user: string, password: string): void {
		goButton.focus();
		void web.load({ url: withLogin(result!.url, user, password), method: 'GET', body: '' }).then(showAddress);
	}

	function cancelSignIn(): void {
		goButton.focus();
		cancelled = result;
	}

	/** Updates the address bar to the final URL after redirects. */
	function showAddress(): void {
		if (web.loading || !web.result || web.result.failure) return;
		web.address = parseAddress(web.result.url, session.machines, machine()) ?? web.address;
	}

	/** Intercepts link clicks and form submissions in the iframe, and sends them through the simulated network. */
	function interceptNavigation(frame: HTMLIFrameElement): void {
		const page = frame.contentDocument;
		if (!page || !result) return;
		const base = result.url;
		const load = (element: Element, submitter?: Element | null): void => {
			let request;
			try {
				request = requestOf(element, base, submitter);
			} catch {
				// Ignore an invalid URL, as a real browser does.
			}
			if (!request) return;
			web.draft = undefined;
			web.address = parseAddress(request.url, session.machines, machine()) ?? web.address;
			void web.load(request).then(showAddress);
		};
		page.addEventListener('click', (event) => {
			session.terminals.showPane('web');
			const link = (event.target as Element).closest('a');
			if (!link) return;
			event.preventDefault();
			load(link);
		});
		page.addEventListener('submit', (event) => {
			event.preventDefault();
			load(event.target as Element, event.submitter);
		});
		// Screen readers need a language, and simulated pages don't declare one.
		page.documentElement.lang ||= 'en';
	}

	/**
	 * Asks for the height that shows a form and its result. Other pages scroll, which leaves the diagram its room. The pane
	 * doesn't shrink again, or Reload would move between two presses.
	 */
	function askForRoom(frame: HTMLIFrameElement): void {
		const [page, pane] = [frame.contentDocument?.documentElement, frame.closest('#terminal')];
		if (!pane || !page?.querySelector('form') || page.scrollHeight <= frame.clientHeight) return;
		web.paneHeight = Math.max(web.paneHeight, pane.clientHeight + page.scrollHeight - frame.clientHeight + 1);
	}
	$effect(() => {
		const page = web;
		return () => (page.paneHeight = 0);
	});

	const hostOf = (url: string): string => {
		try {
			const { host, hostname } = new URL(url);
			return host.replace(hostname, session.machines.find(({ address }) => address === hostname)?.name ?? hostname);
		} catch {
			return url;
		}
	};
	/**
	 * Returns the argument for the `visitors` command. The machine is omitted from plain HTTP addresses, because
	 * simulated visitors use all machines.
	 */
	const siteOf = (url: string): string =>
		web.address.host === undefined && !web.address.isSecure
			? `${web.address.port}${web.address.path.replace(/^\/$/, '')}`
			: url;
	let sentence = $derived(
		result?.failure ? t.failures[result.failure](result.failure === 'no address' ? result.url : hostOf(result.url)) : ''
	);
</script>

<div class="web">
	<form class="bar" onsubmit={submit}>
		<button class="icon-button" aria-label={result ? t.reload : t.go} title={result ? t.reload : t.go}>
			<Icon name="again" />
		</button>
		<input
			bind:this={field}
			{list}
			aria-label={t.address}
			inputmode="url"
			spellcheck="false"
			autocomplete="off"
			autocapitalize="off"
			bind:value={() => web.draft ?? shown, (text) => (web.draft = text)}
			onmousedown={selectAll}
		/>
		<datalist id={list}>
			{#each suggestions as value (value)}<option {value}></option>{/each}
		</datalist>
		<button class="button small" bind:this={goButton}>{t.go}</button>
	</form>
	<div class="page" aria-busy={web.loading}>
		{#if web.loading}
			<p class="say" role="status">{t.loading}</p>
		{:else if !result}
			<div class="say">
				<p>{t.empty}</p>
				<p class="suggested">
					{#each suggestions.slice(0, MAX_LINKS) as address (address)}
						<button class="button small" onclick={() => go(address)}><code>{address}</code></button>
					{/each}
				</p>
			</div>
		{:else if result.failure}
			<div class="say failed" role="status">
				<Icon name="cross" size={18} />
				<p><strong>{t.noPage}</strong> {sentence}</p>
			</div>
		{:else if result.wantsLogin && cancelled !== result}
			<SignIn host={hostOf(result.url)} onsubmit={signIn} oncancel={cancelSignIn} />
		{:else}
			<iframe
				title={t.pageOf(hostOf(result.url))}
				sandbox={sandboxFlags()}
				srcdoc={frameSource(result.contentType, result.body)}
				onload={({ currentTarget }) => {
					interceptNavigation(currentTarget as HTMLIFrameElement);
					askForRoom(currentTarget as HTMLIFrameElement);
				}}
			></iframe>
		{/if}
	</div>
	<!-- The line stays while a page is loading, so that its buttons keep the focus. -->
	{#if result}
		<p class={['foot', { loading: web.loading }]}>
			{#if result.status > 0}<code>{result.status}</code>{/if}
			<span>{t.took(result.ms)}</span>
			{#if result.distrust}<span>{t.distrust[result.distrust]}</span>{/if}
			{#if result.connection === 'closed'}
				<span>{t.connection.closed}</span>
			{:else if result.connection}
				<span>{t.connection[result.connection](IDLE_CONNECTION_MS / 1000)}</span>
				<button class="button small" onclick={reconnect}>{t.connection.again}</button>
			{/if}
			<VisitorsSwitch {session} site={siteOf(result.url)} />
		</p>
	{/if}
</div>

<style>
	.web {
		display: flex;
		flex: 1;
		flex-direction: column;
		min-width: 0;
		min-height: 0;
		background: var(--panel);
	}

	.loading > :is(code, span) {
		visibility: hidden;
	}

	.bar {
		display: flex;
		flex: none;
		align-items: center;
		gap: 0.5rem;
		padding: 0.375rem 0.5rem;
		border-bottom: 1px solid var(--line);
		background: var(--panel);
	}

	.bar > :global(*) {
		flex: none;
	}

	.bar > input {
		flex: 1 1 0;
		min-width: 0;
		height: 2rem;
		padding: 0 0.625rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
		color: var(--ink);
		font: 400 0.8125rem/1 var(--mono);
		outline-offset: -2px;
	}

	.suggested {
		display: flex;
		flex-wrap: wrap;
		justify-content: center;
		gap: 0.5rem;
		margin-top: 0.75rem;
	}

	.page {
		display: grid;
		flex: 1;
		grid-template-rows: minmax(0, 1fr);
		min-height: 0;
		background: var(--sunk);
	}

	iframe {
		width: 100%;
		height: 100%;
		min-height: 0;
		border: 0;
		background: #fff;
	}

	.say {
		align-self: center;
		justify-self: center;
		max-width: 30rem;
		margin: 0.5rem;
		color: var(--ink-2);
		font-size: 0.875rem;
		text-align: center;
	}

	.failed {
		display: flex;
		align-items: center;
		gap: 0.625rem;
		padding: 0.75rem 1rem;
		border-radius: 6px;
		background: var(--panel);
		text-align: left;
	}

	.failed strong {
		color: var(--ink);
	}

	.foot {
		display: flex;
		flex: none;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.125rem 0.75rem;
		padding: 0.25rem 0.75rem;
		border-top: 1px solid var(--line);
		color: var(--ink-2);
		font-size: 0.75rem;
	}

	@media (max-width: 639.98px) {
		.bar > input {
			height: 2.75rem;
			font-size: 1rem;
		}
	}
</style>
