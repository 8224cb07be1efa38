<!--
	@component An experiment in a lesson, with a parameter selector, a start/stop button, and the results as a plot and a
	table.
-->
<script lang="ts">
	import { onDestroy, untrack } from 'svelte';
	import { EXPERIMENTS, runsOfExperiment } from '../../../../core/lesson/experiment/experiment.ts';
	import { summarise, type Spread } from '../../../../core/lesson/experiment/summary.ts';
	import { firstClick } from '../../../ui/dom/first-click.ts';
	import Segmented from '../../../ui/widgets/Segmented.svelte';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import Frame from '../../figure/Frame.svelte';
	import type { BlockProps } from '../blocks.ts';
	import OnStage from '../blocks/OnStage.svelte';
	import ExperimentPlot from './ExperimentPlot.svelte';
	import { ExperimentRunner } from './experiment-runner.svelte.ts';
	import SaveFigure from '../SaveFigure.svelte';
	import { EXPERIMENT_TEXTS } from './texts.ts';

	let { session, step, block }: BlockProps<'experiment'> = $props();
	let { measure, caption } = $derived(block);
	let picture = $state<HTMLElement>();
	let stage: OnStage;

	const { settings, lessonNav } = useApp();
	// Reading the initial value is safe, because the block never changes while this component is mounted.
	// svelte-ignore state_referenced_locally
	const key = `${lessonNav.lesson?.steps[lessonNav.step]?.id ?? ''}/${measure}`;
	const { notes } = untrack(() => session);
	const before = notes.experiments[key];
	// svelte-ignore state_referenced_locally
	let parameter = $state(before?.parameter ?? EXPERIMENTS[measure].parameter.initial);
	// svelte-ignore state_referenced_locally
	const runner = new ExperimentRunner(measure, before?.readings, runsOfExperiment(measure, parameter).length);
	// Save the readings, so that the plot survives a reload or leaving the step.
	$effect(() => {
		const { readings } = runner;
		if (readings.length > 0) untrack(() => notes.saveExperiment(key, { parameter, readings }));
	});

	let t = $derived(EXPERIMENT_TEXTS[settings.language]);
	let kind = $derived(t.kinds[measure]);
	let summary = $derived(summarise(measure, parameter, runner.readings));
	let all = $derived(runsOfExperiment(measure, parameter).length);
	let done = $derived(runner.readings.length);
	let running = $derived(runner.state === 'running');
	let texts = $derived({ ...kind, place: (x: number) => kind.place(x, parameter) });
	let statusText = $derived.by(() => {
		if (runner.state === 'running') return t.progress(done, all);
		if (runner.state === 'stopped') return t.stopped(done, all);
		if (runner.state === 'done') return t.done(all);
		return runner.state === 'failed' ? t.failed : t.idle;
	});
	/** The status for screen readers. It's empty while running, to avoid announcing every progress update. */
	let announcement = $derived(runner.state === 'running' ? '' : statusText);

	const number = (value: number): string => String(Math.round(value * 10) / 10);
	const cell = ({ median, least, most }: Spread): string =>
		least === most ? number(median) : `${number(median)} (${t.range(number(least), number(most))})`;

	async function start(): Promise<void> {
		const { id } = step;
		const showsEffect = parameter !== EXPERIMENTS[measure].blank;
		stage.show();
		await runner.start(parameter);
		// Mark the step as measured once all runs finish, unless the parameter is set to the value that shows no effect.
		if (runner.state === 'done' && showsEffect) notes.measured[id] = true;
	}

	function startOrStop(): void {
		if (running) runner.stop();
		else void start();
	}

	function choose(value: number): void {
		parameter = value;
		runner.clear();
	}

	onDestroy(() => runner.stop());
</script>

<OnStage bind:this={stage}><ExperimentPlot {summary} {texts} label={caption} /></OnStage>
<Frame {caption} aria-label="{t.title}: {caption}">
	{#snippet controls()}
		<div class="set">
			<span aria-hidden="true">{kind.parameter}</span>
			<Segmented
				label={kind.parameter}
				options={EXPERIMENTS[measure].parameter.values.map((value) => ({ value, text: kind.value(value) }))}
				value={parameter}
				onchange={choose}
			/>
		</div>
		<div class="run" data-state={runner.state}>
			<!-- Start and Stop share one button, so that keyboard focus is preserved. -->
			<button class={['button', { primary: !running }]} onclick={firstClick(startOrStop)}>
				{running ? t.stop : runner.state === 'idle' ? t.start : t.again}
			</button>
			<span class={['told', { bad: runner.state === 'failed' }]}>{statusText}</span>
		</div>
	{/snippet}
	<div class="readings">
		<div bind:this={picture}><ExperimentPlot {summary} {texts} label="{caption} {statusText}" /></div>
		{#if done > 0}<SaveFigure
				{picture}
				{caption}
				notes={[`${kind.parameter}: ${kind.value(parameter)}`, t.legend]}
			/>{/if}
		<p class="legend">{t.legend}</p>
		<details>
			<summary>{t.asTable}</summary>
			<table>
				<thead>
					<tr>
						<th scope="col">{kind.x}</th>
						{#each kind.series as name (name)}<th scope="col">{name}</th>{/each}
						<th scope="col">{t.worlds}</th>
					</tr>
				</thead>
				<tbody>
					{#each summary.places as { x, spreads, worlds } (x)}
						<tr>
							<th scope="row">{texts.place(x)}</th>
							{#each kind.series as name, i (name)}<td>{spreads[i] ? cell(spreads[i]) : '–'}</td>{/each}
							<td>{worlds}</td>
						</tr>
					{/each}
				</tbody>
			</table>
		</details>
	</div>
	<p class="visually-hidden" aria-live="polite">{announcement}</p>
</Frame>

<style>
	.readings {
		padding: 0.75rem var(--inset) 0.5rem;
	}

	.set,
	.run {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.5rem 0.75rem;
		font-size: 0.8125rem;
	}

	.told,
	.legend {
		color: var(--ink-2);
		font-size: 0.75rem;
	}

	.told {
		font-variant-numeric: tabular-nums;
	}

	.told.bad {
		color: var(--bad-ink);
	}

	details {
		margin-top: 0.5rem;
		font-size: 0.8125rem;
	}

	summary {
		min-height: 1.5rem;
		cursor: pointer;
	}

	table {
		width: 100%;
		border-collapse: collapse;
		font-variant-numeric: tabular-nums;
	}

	th,
	td {
		padding: 0.25rem 0.5rem 0.25rem 0;
		border-bottom: 1px solid var(--line);
		text-align: left;
	}

	th {
		font-weight: 500;
	}
</style>
