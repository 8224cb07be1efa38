<!-- @component The sandbox's start page, which offers empty machines or an example application. -->
<script lang="ts">
	import { numberedMachines } from '../../../core/world/cluster-shape.ts';
	import type { Recording } from '../../../core/world/recording.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import MachineNames from './MachineNames.svelte';
	import MachineSettings from './MachineSettings.svelte';
	import MachinesPreview from './MachinesPreview.svelte';
	import { openStack, type Stack } from './open-stack.ts';
	import { isValid, readMachines, type MachineFields } from './own-machines.ts';
	import Sandboxes from './Sandboxes.svelte';
	import StackChoice from './StackChoice.svelte';
	import { forStacks, parseWorkers, recordingOf, DEFAULT_CHOICE, type Choice } from './start-shape.ts';
	import { SANDBOX_TEXTS } from './texts.ts';

	const app = useApp();
	const { settings, sandboxes } = app;
	let t = $derived(SANDBOX_TEXTS[settings.language].start);
	let choice = $state({ ...DEFAULT_CHOICE });
	let workers = $derived(parseWorkers(choice.workersText) ?? 0);
	let fields = $state<Record<string, MachineFields>>({});
	let defaults = $derived(numberedMachines(choice.managers, workers));
	let own = $derived(readMachines(defaults, fields));
	let shapes = $derived(own.map(({ shape }) => shape));
	let recording = $derived(withOwnMachines(choice));
	let stackRecording = $derived(withOwnMachines(forStacks(choice)));

	function withOwnMachines(chosen: Choice): Recording | undefined {
		const plain = recordingOf(chosen);
		if (!plain || chosen.kind !== 'mode') return plain;
		return own.every(isValid) ? { ...plain, cluster: { ...plain.cluster, machines: shapes } } : undefined;
	}

	/**
	 * Starts the sandbox on click or Enter. Prevents the form's submission, because Chromium's autofill would then force
	 * a layout of the next page.
	 */
	function start(event: Event): void {
		event.preventDefault();
		if (recording) void startMachines(recording);
	}

	function startWith(stack: Stack): void {
		const machines = stackRecording;
		if (!machines) return;
		void openStack(stack, app, async () => {
			await startMachines(machines);
			// The learner may have opened another sandbox by now.
			return sandboxes.session?.hasStartedFrom(machines) ? sandboxes.session : undefined;
		});
	}

	function startMachines(machines: Recording): Promise<void> {
		// Move the focus out of the form first, because removing a focused element forces a layout of the next page.
		const main = document.activeElement?.closest('main');
		if (main) Object.assign(main, { tabIndex: -1 }).focus({ preventScroll: true });
		return sandboxes.start(machines);
	}
</script>

<div class="choose">
	<div class="choice">
		<h1>{t.title}</h1>
		<p class="lead">{t.lead}</p>
		<form>
			<p class="go">
				<button class="button primary" onclick={start} disabled={!recording}>
					{t.go}<Icon name="chevron-right" />
				</button>
				<span>
					{#if choice.kind !== 'mode'}{t.kinds[choice.kind]}
					{:else}{own.every(isValid) ? t.preview(choice.managers, workers) : t.checkMachines}{/if}
				</span>
			</p>
			<details id="sandbox-settings">
				<summary><Icon name="chevron-right" size={14} />{t.settings}</summary>
				<MachineSettings bind:choice>
					<MachineNames bind:fields {defaults} machines={own} era={choice.era} />
				</MachineSettings>
			</details>
		</form>
		<StackChoice disabled={!stackRecording} onchoose={startWith} />
		<Sandboxes />
	</div>

	<div class="preview">
		{#if choice.kind === 'mode'}<MachinesPreview machines={shapes} formed={choice.formed} />{/if}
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

	.lead {
		margin: 0.375rem 0 1.5rem;
		color: var(--ink-2);
		font-size: 0.9375rem;
	}

	.go {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.5rem 0.875rem;
		color: var(--ink-2);
	}

	.go .button {
		min-height: 2.875rem;
		padding: 0 1.375rem;
		font-size: 0.9375rem;
	}

	/* Keep the preview visible below the top bar while the settings scroll. */
	.preview {
		position: sticky;
		top: 0;
		display: grid;
		grid-template-rows: 100%;
		place-items: center;
		max-height: calc(100dvh - 3rem);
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

	summary {
		display: flex;
		align-items: center;
		gap: 0.25rem;
		width: fit-content;
		min-height: max(2.25rem, var(--hit));
		margin-top: 0.5rem;
		border-radius: 6px;
		color: var(--ink-2);
		list-style: none;
		cursor: pointer;
	}

	summary::-webkit-details-marker {
		display: none;
	}

	summary:hover {
		color: var(--ink);
	}

	[open] summary {
		margin-bottom: 0.75rem;
	}

	[open] summary :global(svg) {
		transform: rotate(90deg);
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

		.go .button {
			flex: 1 0 100%;
		}
	}
</style>
