<!-- @component The fire drill page, with a stack file editor beside the report of the failure tests. -->
<script lang="ts">
	import { onMount, tick } from 'svelte';
	import type { DeployedStack } from '../../../core/drill/deployed-stack.ts';
	import { DRILL_LIMITS } from '../../../core/drill/limits.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { drillState } from './drill-state.svelte.ts';
	import { EXAMPLE } from './example.ts';
	import Results from './Results.svelte';
	import { sandboxStack } from './sandbox-stack.ts';
	import TextWithCode from './TextWithCode.svelte';
	import StackPane from './StackPane.svelte';
	import { verdictOf } from './verdict.ts';
	import { watch } from './watch.ts';
	import { REPORT_TEXTS, type ReportTexts } from './texts.ts';

	const app = useApp();
	const { settings } = app;
	let pane = $state<StackPane>();
	let heading = $state<HTMLElement>();
	/**
	 * Keep the previous language's texts until the new language has loaded. Otherwise, the editor would be recreated and
	 * lose its undo history.
	 */
	let last: ReportTexts | undefined;
	let texts = $derived((last = REPORT_TEXTS[settings.language].current ?? last));
	let { state: now, report, progress, deployed } = $derived(drillState);
	let trial = $derived(progress?.trial);

	let [title, lead] = $derived.by(() => {
		if (!texts) return ['', ''];
		const { drill, drillPage: t } = texts;
		const done = report?.runs.length ?? 0;
		if (trial && report && (now === 'running' || now === 'stopped'))
			return [
				verdictOf(report, texts)[0],
				now === 'running' ? t.trying(trial.number, trial.ended, trial.total) : t.notTried
			];
		if (now === 'running')
			return [
				t.running,
				progress ? t.step(done + 1, progress.total, t.doing[progress.test.type](progress.test.service)) : t.loading
			];
		if (now === 'stopped') return [t.stopped, t.stoppedAfter(done)];
		if (now === 'failed') return [t.failed, t.ourFault(drillState.failure)];
		if (now === 'refused') return [t.refused, drill.cannot[drillState.refusal](DRILL_LIMITS)];
		if (now === 'idle' || !report) return [t.title, t.summary];
		return verdictOf(report, texts);
	});

	/** The sandbox's stack, if it would have overwritten the user's own. */
	let offered = $state.raw<DeployedStack>();
	onMount(() => {
		const { session } = app.sandboxes;
		session?.unawaited(
			sandboxStack(session).then((stack) => {
				if (stack && !drillState.hasOwnFile) drillState.useDeployed(stack);
				else if (stack?.text !== drillState.file.text) offered = stack;
			})
		);
	});

	function useOffered(): void {
		const stack = offered!;
		offered = undefined;
		drillState.useDeployed(stack);
		// Go through the editor, so that its Undo brings the user's own file back.
		pane?.write(stack.text);
		heading?.focus();
	}

	async function start(): Promise<void> {
		void drillState.start();
		await tick();
		heading?.scrollIntoView({ block: 'nearest' });
	}

	function tryExample(): void {
		drillState.edit(EXAMPLE, 'compose.yaml');
		void start();
		heading?.focus();
	}
</script>

{#if texts}
	{const t = $derived(texts.drillPage)}
	<main data-state={now}>
		<StackPane bind:this={pane} {texts} onstart={() => void start()} />
		<div class="report">
			<div role="status" bind:this={heading} tabindex="-1">
				<h1>{title}</h1>
				<p class="lead"><TextWithCode text={lead} /></p>
			</div>
			{#if offered && now !== 'running'}
				<p class="lead"><TextWithCode text={t.otherStack(offered.name)} /></p>
				<button class="button" onclick={useOffered}>{t.useStack}</button>
			{:else if deployed && deployed.overrides.length > 0}
				<p class="lead"><TextWithCode text={t.withoutOverrides(deployed.name, deployed.overrides)} /></p>
			{/if}
			{#if now === 'running'}
				<progress
					aria-label={t.running}
					max={(trial ?? progress)?.total ?? 1}
					value={trial?.ended ?? report?.runs.length ?? 0}
				></progress>
			{/if}
			{#if report}
				<Results
					shown={{
						report,
						texts,
						source: drillState.drilled,
						text: drillState.file.text,
						isRunning: now === 'running',
						showLine: (line) => pane?.showLine(line),
						write: (text) => pane?.write(text),
						watch: (run) => void watch(run, app, texts)
					}}
				/>
			{:else if now === 'idle'}
				<ul>
					{#each t.does as line (line)}<li>{line}</li>{/each}
				</ul>
				<p class="lead">
					<TextWithCode text={drillState.file.isFromSandbox ? t.fromSandbox(drillState.file.name) : t.how} />
				</p>
				{#if drillState.file.text.trim() === ''}<button class="button" onclick={tryExample}>{t.example}</button>{/if}
			{/if}
			<p class="pipeline">{t.pipeline} <code>swarmlab drill compose.yaml</code></p>
			{#if now !== 'running' && drillState.isOutdated}<p class="note current">{t.outdated}</p>{/if}
		</div>
	</main>
{/if}

<style>
	main {
		display: grid;
		flex: 1;
		grid-template-columns: clamp(22rem, 31%, 36rem) minmax(0, 1fr);
		min-height: 0;
		background: var(--panel);
	}

	.report {
		position: relative;
		overflow: auto;
		padding: 1.5rem 2.25rem 1rem;
		scroll-padding-bottom: 5rem;
		font-size: 0.875rem;
		line-height: 1.45;
		overflow-wrap: anywhere;
	}

	[role='status'] {
		outline: none;
		scroll-margin-bottom: 6rem;
	}

	h1 {
		font-size: 1.375rem;
		font-weight: 700;
		letter-spacing: -0.015em;
		line-height: 1.25;
	}

	.lead {
		max-width: 44rem;
		margin: 0.5rem 0 0.75rem;
		color: var(--ink-2);
	}

	progress {
		width: min(100%, 28rem);
		accent-color: var(--honey);
	}

	ul {
		display: grid;
		gap: 0.25rem;
		margin: 1rem 0;
		padding-left: 1.125rem;
		list-style: disc;
	}

	/* Show the notice at the bottom. At the top, it would push the Apply button away from the pointer when it appears. */
	.note {
		position: sticky;
		bottom: 0;
		margin-top: 1rem;
		border: 1px solid var(--line-2);
	}

	.pipeline {
		margin-top: 1.75rem;
		color: var(--ink-3);
	}

	@media (max-width: 799.98px) {
		main {
			position: relative;
			display: block;
			scroll-padding-bottom: 5rem;
			overflow: auto;
		}

		.report {
			overflow: visible;
			padding: 1.25rem 1rem 2rem;
		}
	}

	/* Embedded frames have little height, so they switch to the two-column layout at a smaller width. */
	@media (min-width: 600px) and (max-width: 799.98px) {
		:global([data-embed]) main {
			display: grid;
			grid-template: minmax(0, 1fr) / 52% minmax(0, 1fr);
		}

		:global([data-embed]) .report {
			overflow: auto;
		}

		:global([data-embed]) main > :global(section) {
			height: auto;
			border-right: 1px solid var(--line);
			border-bottom: 0;
		}
	}

	@media (max-width: 599.98px) {
		:global([data-embed]) main > :global(section) {
			height: 16rem;
		}
	}
</style>
