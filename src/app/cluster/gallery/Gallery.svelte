<!--
	@component A development page that shows the diagrams for every case in test/support/cases, at any size, theme and language.
	Use `?case=…&diagram=…` to show a single diagram.
-->
<script lang="ts">
	import { CASES, viewOf, type Case } from '../../../../test/support/cases/cases.ts';
	import { LARGE_CASES } from '../../../../test/support/cases/large.ts';
	import { MANAGER_CASES } from '../../../../test/support/cases/managers.ts';
	import { LANGUAGES, preferredLanguage } from '../../../core/locale/languages.ts';
	import { diagramComponent } from '../diagrams/diagram.ts';

	const query = new URLSearchParams(location.search);
	type Form = 'full' | 'low' | 'phone' | 'text';
	let language = $state(preferredLanguage([query.get('language') ?? '']));
	let theme = $state(query.get('theme') ?? 'light');
	let form = $state<Form>((query.get('form') as Form | null) ?? 'full');
	let width = $state(Number(query.get('width') ?? 1050));
	let height = $state(Number(query.get('height') ?? 400));
	let playing = $state(query.has('playing'));
	let log = $state(query.has('log'));
	let beliefs = $state(query.has('beliefs'));
	let said = $state('');
	/** Number of events applied so far during a replay, or undefined to apply all events. */
	let upTo = $state<number | undefined>();
	const only = query.get('case');
	const onlyDiagram = query.get('diagram');
	const shown = [...CASES, ...MANAGER_CASES, ...LARGE_CASES].filter(({ name }) => !only || name === only);
	const built = new Map(shown.map((one) => [one.name, one.build()]));

	$effect(() => {
		document.documentElement.dataset['theme'] = theme;
		document.documentElement.lang = language;
		document.body.style.overflow = 'auto';
	});

	/** Replays the last 40 events, at ten events per second. */
	function replay(): void {
		const most = Math.max(...shown.map(({ name }) => built.get(name)!.events.length));
		playing = true;
		upTo = Math.max(0, most - 40);
		const timer = setInterval(() => {
			upTo = (upTo ?? 0) + 1;
			if (upTo < most) return;
			clearInterval(timer);
			upTo = undefined;
			playing = false;
		}, 100);
	}

	if (query.has('replay')) replay();

	function propsFor(one: Case) {
		const { events, now, managers } = built.get(one.name)!;
		const seen = upTo === undefined ? events : events.slice(0, upTo);
		const time = upTo === undefined ? now : (seen.at(-1)?.t ?? 0);
		const cluster = viewOf({ events: seen, now: time });
		const machines = [...cluster.machines.values()].map(({ name, address }) => ({
			name,
			address,
			role: managers.includes(name) ? ('manager' as const) : ('worker' as const)
		}));
		return { source: { cluster }, now: time, speed: 1, machines, watch: () => () => {} };
	}
</script>

{#if !only}
	<header>
		<label>
			Size <select bind:value={form}>
				{#each ['full', 'low', 'phone', 'text'] as name (name)}<option>{name}</option>{/each}
			</select>
		</label>
		<label>Theme <select bind:value={theme}><option>light</option><option>dark</option></select></label>
		<label>
			Language <select bind:value={language}>
				{#each LANGUAGES as tag (tag)}<option>{tag}</option>{/each}
			</select>
		</label>
		<label>Width <input type="range" min="300" max="1600" bind:value={width} /></label>
		<label>Height <input type="range" min="160" max="900" bind:value={height} /></label>
		<label><input type="checkbox" bind:checked={playing} /> time runs</label>
		<label><input type="checkbox" bind:checked={log} /> log</label>
		<label><input type="checkbox" bind:checked={beliefs} /> beliefs</label>
		<button class="button small" onclick={replay}>Replay</button>
		<output>{said}</output>
	</header>
{/if}
{#each shown as one (one.name)}
	{#each one.diagrams.filter((name) => !onlyDiagram || name === onlyDiagram) as name (name)}
		{const Diagram = $derived(diagramComponent(name))}
		<section>
			{#if !only}<h2>{one.name}, {name}: {one.about}</h2>{/if}
			<div
				class="pane"
				style:width="{form === 'phone' ? 390 : width}px"
				style:height="{form === 'low' ? 190 : height}px"
				data-case={one.name}
				data-diagram={name}
			>
				{#if Diagram}
					<Diagram
						{...propsFor(one)}
						{playing}
						{log}
						{beliefs}
						{language}
						form={form === 'phone' ? 'full' : form}
						narrow={form === 'phone'}
						onpick={(seq) => (said = seq === undefined ? '' : `event ${seq}`)}
						onmenu={(machine) => (said = `menu of ${machine}`)}
					/>
				{/if}
			</div>
		</section>
	{/each}
{/each}

<style>
	header {
		position: sticky;
		z-index: 1;
		top: 0;
		display: flex;
		flex-wrap: wrap;
		gap: 1rem;
		padding: 0.5rem 1rem;
		border-bottom: 1px solid var(--line);
		background: var(--panel);
	}

	h2 {
		margin: 1rem;
		font-size: 0.875rem;
	}

	.pane {
		overflow: auto;
		background-color: var(--paper);
		background-image:
			radial-gradient(circle, var(--lattice) 1px, transparent 1.4px),
			radial-gradient(circle, var(--lattice) 1px, transparent 1.4px);
		background-position:
			0 0,
			12px 20.8px;
		background-size: 24px 41.6px;
	}
</style>
