<!-- @component A web browser beside the terminals: any machine's address or a host name, a port, and the page that answers there. Takes the session. -->
<script lang="ts">
	import { tick } from 'svelte';
	import Icon from '../../ui/icons/Icon.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../page/settings/settings.svelte.ts';
	import { addressIn } from './address.ts';
	import { frameRights } from './frame-rights.ts';
	import { frameSource, requestOf } from './page-source.ts';
	import VisitorsSwitch from './VisitorsSwitch.svelte';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let t = $derived(settings.t.web);
	let web = $derived(session.web);
	let result = $derived(web.result);
	let hostField = $state<HTMLInputElement>();

	/** Ports that are published on some machine, in order; 80 is always one. */
	let ports = $derived.by(() => {
		void session.facts.version;
		const published = [...session.facts.cluster.machines.values()].flatMap((machine) =>
			machine.ports.map(({ port }) => port)
		);
		return [...new Set([...published, web.address.port, 80])].sort((a, b) => a - b);
	});
	let firstPort = $derived.by(() => {
		void session.facts.version;
		return [...session.facts.cluster.machines.values()].flatMap((machine) => machine.ports)[0]?.port;
	});
	let machine = $derived(web.address.machine || (session.machines[0]?.name ?? ''));
	let port = $derived(web.chosen ? web.address.port : (firstPort ?? web.address.port));

	/** What answered: the last request of the browser. */
	let answer = $derived.by(() => {
		void session.facts.version;
		return session.facts.cluster.requests.findLast(({ client }) => client === 'browser');
	});

	const addressOf = (name: string): string => session.machines.find((known) => known.name === name)?.address ?? name;

	function go(event?: Event): void {
		event?.preventDefault();
		const { host, path } = web.address;
		if (host?.trim() === '') return;
		// People paste whole addresses into either field.
		const pasted = [host ?? '', path].map((text) => addressIn(text.trim(), session.machines, machine)).find(Boolean);
		web.address = pasted ?? { ...web.address, machine, port, path: path.startsWith('/') ? path : `/${path}` };
		web.chosen = true;
		void web.open(web.address.host?.trim() ?? addressOf(web.address.machine)).then(showAddress);
	}

	/** Where redirects have led. */
	function showAddress(): void {
		if (web.loading || !web.result || web.result.failure) return;
		web.address = addressIn(web.result.url, session.machines, machine) ?? web.address;
	}

	function choose(name: string): void {
		const { host: _, ...address } = web.address;
		web.address = name === '' ? { ...address, host: '' } : { ...address, machine: name };
		if (name === '') void tick().then(() => hostField?.focus());
		else go();
	}

	function chooseScheme(isSecure: boolean): void {
		const isUsual = port === (isSecure ? 80 : 443);
		web.address = { ...web.address, isSecure, port: isUsual ? (isSecure ? 443 : 80) : port };
		web.chosen = true;
		go();
	}

	/** Follows links and forms inside the frame, where no script of the page runs, as requests of the simulated network. */
	function follow(frame: HTMLIFrameElement): void {
		const page = frame.contentDocument;
		if (!page || !result) return;
		const base = result.url;
		const load = (element: Element, submitter?: Element | null): void => {
			let request;
			try {
				request = requestOf(element, base, submitter);
			} catch {
				// An address that is none: a browser does nothing either.
			}
			if (!request) return;
			web.address = addressIn(request.url, session.machines, machine) ?? web.address;
			void web.load(request).then(showAddress);
		};
		page.addEventListener('click', (event) => {
			const link = (event.target as Element).closest('a');
			if (!link) return;
			event.preventDefault();
			load(link);
		});
		page.addEventListener('submit', (event) => {
			event.preventDefault();
			load(event.target as Element, event.submitter);
		});
		// Simulated pages do not say their language; a frame without one is no help to a screen reader.
		page.documentElement.lang ||= 'en';
	}

	const hostOf = (url: string): string => {
		try {
			return new URL(url).host;
		} catch {
			return url;
		}
	};
	/** Visitors come through all machines, whichever one this browser has used. */
	const siteOf = (url: string): string =>
		web.address.host === undefined && !web.address.isSecure ? `${port}${web.address.path.replace(/^\/$/, '')}` : url;
	let sentence = $derived(
		result?.failure ? t.failures[result.failure](result.failure === 'no address' ? result.url : hostOf(result.url)) : ''
	);
</script>

<div class="web">
	<form class="bar" onsubmit={go}>
		<button class="icon-button" aria-label={result ? t.reload : t.go} title={result ? t.reload : t.go}
			><Icon name="again" /></button
		>
		<span class="address">
			<select
				class="scheme"
				aria-label={t.scheme}
				value={web.address.isSecure ? 'https' : 'http'}
				onchange={(event) => chooseScheme(event.currentTarget.value === 'https')}
			>
				<option value="http">http://</option>
				<option value="https">https://</option>
			</select>
			{#if web.address.host !== undefined}
				<input
					bind:this={hostField}
					class="host"
					aria-label={t.host}
					placeholder="blog.test"
					spellcheck="false"
					autocomplete="off"
					autocapitalize="off"
					value={web.address.host}
					oninput={(event) => (web.address = { ...web.address, host: event.currentTarget.value })}
				/>
			{/if}
			<select
				aria-label={t.machine}
				class:folded={web.address.host !== undefined}
				value={web.address.host === undefined ? machine : ''}
				onchange={(event) => choose(event.currentTarget.value)}
			>
				{#each session.machines as { name, address } (name)}<option value={name} label="{address} {name}"
						>{address} {name}</option
					>{/each}
				<option value="">{t.otherHost}</option>
			</select>
			<span aria-hidden="true">:</span>
			<select
				class="port"
				aria-label={t.port}
				value={port}
				onchange={(event) => {
					web.address = { ...web.address, port: Number(event.currentTarget.value) };
					web.chosen = true;
					go();
				}}
			>
				{#each ports as number (number)}<option value={number}>{number}</option>{/each}
			</select>
			<input
				aria-label={t.path}
				spellcheck="false"
				autocomplete="off"
				value={web.address.path}
				oninput={(event) => (web.address = { ...web.address, path: event.currentTarget.value })}
			/>
		</span>
		<button class="button small">{t.go}</button>
	</form>
	<div class="page" aria-busy={web.loading}>
		{#if web.loading}
			<p class="say" role="status">{t.loading}</p>
		{:else if !result}
			<p class="say">{t.empty}</p>
		{:else if result.failure}
			<div class="say failed" role="status">
				<Icon name="cross" size={18} />
				<p><strong>{t.noPage}</strong> {sentence}</p>
			</div>
		{:else}
			<iframe
				title={t.pageOf(hostOf(result.url))}
				sandbox={frameRights()}
				srcdoc={frameSource(result.contentType, result.body)}
				onload={(event) => follow(event.currentTarget as HTMLIFrameElement)}
			></iframe>
		{/if}
	</div>
	{#if result && !web.loading}
		<p class="foot">
			{#if result.status > 0}<code>{result.status}</code>{/if}
			{#if answer?.task && !result.failure}<span>{t.answered(answer.n, answer.task, answer.node)}</span>{/if}
			<span>{t.took(result.ms)}</span>
			{#if result.distrust}<span>{t.distrust[result.distrust]}</span>{/if}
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

	.address {
		display: flex;
		flex: 1 1 0;
		align-items: center;
		min-width: 0;
		height: 2rem;
		padding-left: 0.25rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
		color: var(--ink-2);
		font: 400 0.8125rem/1 var(--mono);
	}

	select,
	input {
		min-width: 0;
		height: 100%;
		border: 0;
		background: none;
		color: var(--ink);
		font: inherit;
		cursor: pointer;
	}

	select:focus-visible,
	input:focus-visible {
		outline-offset: -2px;
	}

	input {
		flex: 1;
		min-width: 3rem;
		padding: 0 0.375rem;
		cursor: text;
	}

	.scheme,
	.port {
		flex: none;
	}

	.host {
		flex: 0 1 12rem;
	}

	/* Only its arrow is left, which leads back to the machines. */
	.folded {
		flex: none;
		width: 1.5rem;
		text-indent: 1.5rem;
	}

	.page {
		display: grid;
		flex: 1;
		grid-template-rows: minmax(0, 1fr);
		min-height: 0;
		padding: 0.5rem;
		background: var(--sunk);
	}

	iframe {
		width: 100%;
		height: 100%;
		min-height: 0;
		border: 1px solid var(--line-2);
		background: #fff;
	}

	.say {
		align-self: center;
		justify-self: center;
		max-width: 30rem;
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
		.address {
			height: 2.75rem;
		}

		.button {
			display: none;
		}

		.scheme {
			appearance: none;
		}

		input,
		select {
			font-size: 1rem;
		}
	}
</style>
