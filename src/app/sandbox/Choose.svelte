<!-- @component Choosing machines: how many, as one swarm or apart, which Docker, which seed; beside it what comes of the choice. -->
<script lang="ts">
	import { hexagon } from '../icons/hexagon.ts';
	import Icon from '../icons/Icon.svelte';
	import Segmented from '../widgets/Segmented.svelte';
	import { useApp } from '../state/app-state.svelte.ts';
	import Sandboxes from './Sandboxes.svelte';
	import {
		classicRecording,
		MANAGER_COUNTS,
		MOST_WORKERS,
		parseSeed,
		parseWorkers,
		sandboxRecording,
		SANDBOX_ERAS,
		SWARMS,
		WORKER_COUNTS,
		type SwarmKind
	} from './start-shape.ts';
	import { classicShape } from '../../core/world/cluster-shape.ts';

	const { settings, sandboxes } = useApp();
	let t = $derived(settings.t.sandbox);
	let kind = $state<SwarmKind>('mode');
	let managers = $state<number>(3);
	let workersText = $state('3');
	let workers = $derived(parseWorkers(workersText));
	let formed = $state(true);
	let era = $state(SANDBOX_ERAS[0]!);
	let seedText = $state('7');
	let seed = $derived(parseSeed(seedText));
	let quorum = $derived(Math.floor(managers / 2) + 1);
	let ring = $derived(
		Array.from({ length: managers }, (_, i) => {
			const angle = (2 * Math.PI * i) / managers - Math.PI / 2;
			const radius = managers === 1 ? 0 : managers === 3 ? 118 : 137;
			return { name: `mgr${i + 1}`, x: 210 + radius * Math.cos(angle), y: 175 + radius * Math.sin(angle) };
		})
	);
	let links = $derived(ring.flatMap((a, i) => ring.slice(i + 1).map((b) => ({ key: a.name + b.name, a, b }))));
	/** So many workers have room for their names. */
	const MOST_NAMED = 5;
	const PER_ROW = 13;
	let boxes = $derived(
		Array.from({ length: workers ?? 0 }, (_, i) => ({ name: `wrk${i + 1}`, ...placeOfWorker(i, workers ?? 0) }))
	);

	function placeOfWorker(i: number, count: number): { x: number; y: number } {
		if (count <= MOST_NAMED) return { x: 210 + (i - (count - 1) / 2) * 84, y: 392 };
		const row = Math.floor(i / PER_ROW);
		const inRow = Math.min(PER_ROW, count - row * PER_ROW);
		return { x: 210 + ((i % PER_ROW) - (inRow - 1) / 2) * 30, y: 372 + row * 30 };
	}

	/** Enter clicks the button, too. After a real `submit`, Chromium's autofill would lay out the next page at once. */
	function start(event: Event): void {
		event.preventDefault();
		if (seed === undefined || (kind === 'mode' && workers === undefined)) return;
		// So would removing the form while it has the focus.
		const main = document.activeElement?.closest('main');
		if (main) Object.assign(main, { tabIndex: -1 }).focus({ preventScroll: true });
		void sandboxes.start(
			kind === 'mode'
				? sandboxRecording({ managers, workers: workers ?? 0, formed, era, seed })
				: classicRecording(kind, seed)
		);
	}
</script>

<div class="choose">
	<div class="choice">
		<form>
			<h1>{t.title}</h1>
			<p class="lead">{t.lead}</p>

			<p class="legend">{t.kind}</p>
			<div class="kind">
				<Segmented
					label={t.kind}
					wide
					options={SWARMS.map((value) => ({ value, text: t.kinds[value] }))}
					value={kind}
					onchange={(value) => (kind = value)}
				/>
			</div>

			{#if kind === 'mode'}
				<fieldset>
					<legend>{t.managers}</legend>
					<div class="cards">
						{#each MANAGER_COUNTS as count, i (count)}
							<label class="card" class:chosen={managers === count}>
								<input type="radio" name="managers" value={count} bind:group={managers} />
								<svg width={count * 19} height="18" viewBox="0 0 {count * 19} 18" aria-hidden="true">
									{#each { length: count } as _, n (n)}<polygon
											transform="translate({n * 19 + 9} 9)"
											points={hexagon(7)}
										/>{/each}
								</svg>
								<strong>{count}</strong>
								<span>{t.survives[i]}</span>
							</label>
						{/each}
					</div>
				</fieldset>

				<p class="legend">{t.workers}</p>
				<div class="workers">
					<Segmented
						label={t.workers}
						wide
						options={WORKER_COUNTS.map((value) => ({ value, text: String(value) }))}
						value={workers ?? -1}
						onchange={(value) => (workersText = String(value))}
					/>
					<label for="workers">{t.otherNumber}</label>
					<input
						id="workers"
						inputmode="numeric"
						autocomplete="off"
						bind:value={workersText}
						class:bad={workers === undefined}
						aria-invalid={workers === undefined}
						aria-describedby="workers-text"
					/>
					<span id="workers-text" class:error={workers === undefined}
						>{workers === undefined ? t.workersError(MOST_WORKERS) : t.upTo(MOST_WORKERS)}</span
					>
				</div>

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
							value={formed}
							onchange={(value) => (formed = value)}
						/>
					</div>
					<div>
						<label class="legend" for="era">{t.docker}</label>
						<span class="select">
							<select id="era" bind:value={era}>
								{#each SANDBOX_ERAS as id (id)}<option value={id}>{id}</option>{/each}
							</select>
							<Icon name="chevron-down" />
						</span>
					</div>
				</div>
			{:else}
				<ul class="machines">
					{#each classicShape(kind).machines as { name, host, docker, labels, services } (name)}
						<li>
							<strong>{name}</strong><span>192.168.0.{host}</span><span
								>{services?.join(', ') ??
									(docker === false ? t.clientOnly : `Docker, ${labels?.join(', ') ?? ''}`)}</span
							>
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
					bind:value={seedText}
					class:bad={seed === undefined}
					aria-invalid={seed === undefined}
					aria-describedby="seed-text"
				/>
				<span id="seed-text" class:error={seed === undefined}>{seed === undefined ? t.seedError : t.seedText}</span>
			</div>

			<p class="go">
				<button
					class="button primary"
					onclick={start}
					disabled={seed === undefined || (kind === 'mode' && workers === undefined)}
					>{t.go}<Icon name="chevron-right" /></button
				>
				<span>{t.orPress} <span class="key">↵</span></span>
			</p>
		</form>
		<Sandboxes />
	</div>

	<div class="preview">
		{#if kind === 'mode'}
			<svg viewBox="0 0 420 500" role="img" aria-label={t.preview(managers, workers ?? 0)}>
				{#if formed}
					{#each links as { key, a, b } (key)}<line x1={a.x} y1={a.y} x2={b.x} y2={b.y} />{/each}
				{/if}
				{#each ring as { name, x, y } (name)}
					<g transform="translate({x} {y})"
						><polygon points={hexagon(managers >= 5 ? 36 : 42)} /><text y="4.5">{name}</text></g
					>
				{/each}
				{#each boxes as { name, x, y } (name)}
					<g transform="translate({x} {y})">
						{#if boxes.length > MOST_NAMED}
							<rect x="-9" y="-9" width="18" height="18" rx="3" />
						{:else}
							<rect x="-38" y="-20" width="76" height="40" rx="6" /><rect
								x="-28"
								y="-6.5"
								width="13"
								height="13"
								rx="2.5"
							/>
							<text x="8" y="4.5">{name}</text>
						{/if}
					</g>
				{/each}
				<g transform="translate({210 - managers * 9 - 72} 462)" class="gauge">
					{#each { length: managers } as _, n (n)}
						<polygon class="vote" transform="translate({n * 19 + (n >= quorum ? 10 : 0)} 0)" points={hexagon(8.5)} />
					{/each}
					<path class="rule" d="M{quorum * 19 - 4.5} -13v26" /><path class="thick" d="M{quorum * 19 - 4.5} -13v26" />
					<text class="left strong" x={managers * 19 + 14} y="-1">{t.needed(quorum, managers)}</text>
					<text class="left" x={managers * 19 + 14} y="15">{t.survives[(managers - 1) / 2]}</text>
				</g>
			</svg>
		{/if}
	</div>
</div>

<style>
	.choose {
		display: grid;
		flex: 1;
		grid-template-columns: minmax(0, 54fr) minmax(0, 46fr);
		min-width: 0;
		min-height: 0;
		overflow: auto;
	}

	.choice {
		width: 100%;
		max-width: 46rem;
		margin: 0 auto;
		padding: 3rem 3rem 2.5rem;
	}

	h1 {
		font-size: 1.75rem;
		font-weight: 650;
		line-height: 1.25;
		letter-spacing: -0.02em;
	}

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

	.lead {
		margin: 0.375rem 0 2rem;
		color: var(--ink-2);
		font-size: 0.9375rem;
	}

	fieldset {
		margin: 0 0 1.75rem;
		padding: 0;
		border: 0;
	}

	.legend,
	legend {
		display: block;
		margin-bottom: 0.5rem;
		padding: 0;
		font-size: 0.875rem;
		font-weight: 600;
	}

	.cards {
		display: grid;
		grid-template-columns: repeat(4, 1fr);
		gap: 0.625rem;
	}

	.card {
		position: relative;
		display: grid;
		align-content: start;
		min-height: 6.25rem;
		padding: 0.875rem;
		border: 1px solid var(--line-2);
		border-radius: 8px;
		background: var(--panel);
		cursor: pointer;
	}

	.card:hover {
		border-color: var(--outline);
	}

	.card:focus-within {
		outline: 2px solid var(--focus);
		outline-offset: 2px;
	}

	.chosen {
		border-color: var(--outline);
		box-shadow: inset 0 -4px 0 var(--honey);
	}

	.card input {
		position: absolute;
		opacity: 0;
	}

	.card svg {
		max-width: 100%;
	}

	.card polygon {
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.5;
	}

	.card strong {
		margin-top: 0.375rem;
		font-size: 1.25rem;
		font-weight: 650;
		line-height: 1.35;
	}

	.card span {
		color: var(--ink-2);
		font-size: 0.8125rem;
		line-height: 1.4;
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

	.go {
		display: flex;
		align-items: center;
		gap: 0.75rem;
		margin-top: 2rem;
		color: var(--ink-2);
	}

	.go .button {
		min-height: 2.875rem;
		padding: 0 1.375rem;
		font-size: 0.9375rem;
	}

	.preview {
		display: grid;
		place-items: center;
		min-height: 0;
		border-left: 1px solid var(--line);
		background-color: var(--panel);
		background-image:
			radial-gradient(circle, var(--lattice) 1px, transparent 1.4px),
			radial-gradient(circle, var(--lattice) 1px, transparent 1.4px);
		background-position:
			0 0,
			12px 20.8px;
		background-size: 24px 41.6px;
	}

	.preview svg {
		width: 100%;
		max-width: 34rem;
		max-height: 92%;
	}

	.preview polygon,
	.preview rect {
		fill: var(--panel);
		stroke: var(--outline);
		stroke-width: 1.5;
		stroke-linejoin: round;
	}

	line {
		stroke: var(--line-2);
		stroke-width: 1.2;
	}

	text {
		fill: var(--ink);
		font: 600 0.875rem var(--mono);
		text-anchor: middle;
	}

	.gauge text {
		fill: var(--ink-2);
		font: 500 0.75rem var(--sans);
		text-anchor: start;
	}

	.gauge .strong {
		fill: var(--ink);
		font-weight: 600;
	}

	.preview .vote {
		fill: var(--ink);
		stroke: var(--ink);
	}

	.rule {
		stroke: var(--outline);
		stroke-width: 4.4;
	}

	.thick {
		stroke: var(--honey);
		stroke-width: 2.8;
	}

	@media (max-width: 1023.98px) {
		.choose {
			grid-template-columns: minmax(0, 1fr);
		}

		.preview {
			display: none;
		}

		.choice {
			padding: 2rem 1.5rem;
		}
	}

	@media (max-width: 479.98px) {
		.choice {
			padding: 1.5rem 1.125rem;
		}

		.pair {
			grid-template-columns: 1fr;
		}

		.cards {
			grid-template-columns: 1fr 1fr;
		}

		.card {
			padding: 0.75rem 0.625rem;
		}

		.go .button {
			flex: 1;
		}

		.go span {
			display: none;
		}
	}
</style>
