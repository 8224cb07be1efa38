<!--
	@component The settings form for a new sandbox: the number of machines, whether they start as a swarm, the Docker
	version and the random seed.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import { classicShape } from '../../../core/world/cluster-shape.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Segmented from '../../ui/widgets/Segmented.svelte';
	import ManagerCards from './ManagerCards.svelte';
	import {
		MAX_WORKERS,
		parseSeed,
		parseWorkers,
		SANDBOX_ERAS,
		SWARM_KINDS,
		WORKER_COUNTS,
		type Choice
	} from './start-shape.ts';
	import { SANDBOX_TEXTS } from './texts.ts';

	/** `children` has the fields for each machine. */
	let { choice = $bindable(), children }: { choice: Choice; children: Snippet } = $props();
	const settings = useSettings();
	let t = $derived(SANDBOX_TEXTS[settings.language].start);
	let workers = $derived(parseWorkers(choice.workersText));
	let seed = $derived(parseSeed(choice.seedText));
</script>

<p class="legend">{t.kind}</p>
<div class="kind">
	<Segmented
		label={t.kind}
		wide
		options={SWARM_KINDS.map((value) => ({ value, text: t.kinds[value] }))}
		value={choice.kind}
		onchange={(value) => (choice.kind = value)}
	/>
</div>

{#if choice.kind === 'mode'}
	<ManagerCards bind:managers={choice.managers} />

	<p class="legend">{t.workers}</p>
	<div class="workers">
		<Segmented
			label={t.workers}
			wide
			options={WORKER_COUNTS.map((value) => ({ value, text: String(value) }))}
			value={workers ?? -1}
			onchange={(value) => (choice.workersText = String(value))}
		/>
		<label for="workers">{t.otherNumber}</label>
		<input
			id="workers"
			inputmode="numeric"
			autocomplete="off"
			bind:value={choice.workersText}
			class={{ bad: workers === undefined }}
			aria-invalid={workers === undefined}
			aria-describedby="workers-text"
		/>
		<span id="workers-text" class={{ error: workers === undefined }}>
			{workers === undefined ? t.workersError(MAX_WORKERS) : t.upTo(MAX_WORKERS)}
		</span>
	</div>

	{@render children()}

	<div class="pair">
		<div>
			<p class="legend">{t.start}</p>
			<Segmented
				label={t.start}
				wide
				options={[
					{ value: true, text: t.formed },
					{ value: false, text: t.apart }
				]}
				value={choice.formed}
				onchange={(value) => (choice.formed = value)}
			/>
		</div>
		<div>
			<label class="legend" for="era">{t.docker}</label>
			<span class="select">
				<select id="era" bind:value={choice.era}>
					{#each SANDBOX_ERAS as id (id)}<option value={id}>{id}</option>{/each}
				</select>
				<Icon name="chevron-down" />
			</span>
		</div>
	</div>
{:else}
	<ul class="machines">
		{#each classicShape(choice.kind).machines as { name, host, docker, labels, services } (name)}
			<li>
				<strong>{name}</strong><span>192.168.0.{host}</span><span>
					{services?.join(', ') ?? (docker === false ? t.clientOnly : `Docker, ${labels?.join(', ') ?? ''}`)}
				</span>
			</li>
		{/each}
	</ul>
{/if}

<div class="seed">
	<label for="seed">{t.seed}</label>
	<input
		id="seed"
		inputmode="numeric"
		autocomplete="off"
		bind:value={choice.seedText}
		class={{ bad: seed === undefined }}
		aria-invalid={seed === undefined}
		aria-describedby="seed-text"
	/>
	<span id="seed-text" class={{ error: seed === undefined }}>{seed === undefined ? t.seedError : t.seedText}</span>
</div>

<style>
	.kind {
		margin-bottom: 1.75rem;
	}

	.machines {
		margin: 0 0 1.75rem;
		list-style: none;
	}

	.machines li {
		display: flex;
		flex-wrap: wrap;
		gap: 0 1rem;
		padding: 0.3125rem 0;
		border-bottom: 1px solid var(--line);
	}

	.machines strong {
		min-width: 5rem;
		font-family: var(--mono);
		font-weight: 600;
	}

	.machines span {
		color: var(--ink-2);
	}

	.legend {
		display: block;
		margin-bottom: 0.5rem;
		padding: 0;
		font-size: 0.875rem;
		font-weight: 600;
	}

	.pair {
		display: grid;
		grid-template-columns: 3fr 2fr;
		gap: 1.25rem;
		margin: 1.75rem 0;
	}

	.select {
		position: relative;
		display: block;
	}

	select {
		width: 100%;
		height: 2.625rem;
		padding: 0 2.25rem 0 0.75rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
		font-family: var(--mono);
		appearance: none;
		cursor: pointer;
	}

	.select :global(svg) {
		position: absolute;
		top: 0.8125rem;
		right: 0.75rem;
		pointer-events: none;
	}

	.workers,
	.seed {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.5rem 0.875rem;
		color: var(--ink-2);
	}

	.workers > :global(.segmented) {
		flex: 1 0 100%;
	}

	.workers input,
	.seed input {
		width: 6.5rem;
		height: 2.25rem;
		padding: 0 0.75rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
		color: var(--ink);
		font-family: var(--mono);
	}

	.workers input {
		width: 4rem;
	}

	.workers .bad,
	.seed .bad {
		border-color: var(--bad-ink);
	}

	.error {
		color: var(--bad-ink);
	}

	@media (max-width: 479.98px) {
		.pair {
			grid-template-columns: 1fr;
		}
	}
</style>
