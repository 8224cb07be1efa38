<!-- @component Asks for a new machine's name and memory, adds it, and opens its terminal. -->
<script lang="ts">
	import type { MachineShape } from '../../../core/world/cluster-shape.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useTool } from '../../simulation/worker-client/client.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { addMachine, MAX_MACHINES, planAddition, type Addition } from './add-machine.ts';
	import MachineInputs from './MachineInputs.svelte';
	import { isValid, nextName, readMachine, type MachineFields } from './own-machines.ts';
	import { SANDBOX_TEXTS } from './texts.ts';

	let { session, onclose }: { session: Session; onclose: () => void } = $props();
	const app = useApp();
	let { adding: t, machines: words } = $derived(SANDBOX_TEXTS[app.settings.language]);
	// svelte-ignore state_referenced_locally
	const { cluster, era } = session.initial!.recording;
	const { memoryBytes } = cluster.machines.at(-1)!;
	const names = cluster.machines.map(({ name }) => name);
	const isFull = names.length >= MAX_MACHINES;
	const suggested: MachineShape = {
		name: nextName(cluster.machines),
		role: 'worker',
		host: 0,
		...(memoryBytes !== undefined && { memoryBytes })
	};
	let fields = $state.raw<MachineFields>({ name: suggested.name, memory: '' });
	let machine = $derived(readMachine(fields, suggested, names));
	/** An addition that would change what an earlier command did. The user has to confirm it. */
	let doubtful = $state.raw<Addition>();
	let isChecking = $state(false);
	let dialog: HTMLDialogElement;

	$effect(() => {
		dialog.showModal();
		// On a touch screen, a focused field would bring up a keyboard that most people don't need here.
		if (app.settings.hasTouch) dialog.querySelector<HTMLElement>('.primary')?.focus();
		else dialog.querySelector('input')?.select();
	});

	async function add(): Promise<void> {
		// The props are gone once the dialog has closed.
		const [sandbox, element, typed] = [session, dialog, fields];
		let addition = doubtful;
		if (!addition) {
			isChecking = true;
			const planning = planAddition(sandbox, machine.shape, (...trial) => useTool('tryAdding', ...trial));
			addition = await planning.finally(() => (isChecking = false));
			if (!element.open || typed !== fields) return;
			if (addition.changed !== undefined) return void (doubtful = addition);
		}
		element.close();
		await addMachine(sandbox, addition);
		if (app.session !== sandbox || sandbox.stopped) return;
		const { name } = addition.machine;
		app.workspace.showDiagram('replicas');
		// The keyboard would cover the new machine's row.
		if (app.settings.hasTouch) {
			sandbox.terminals.show(name);
			app.workspace.showTerminal();
		} else app.openTerminal(name);
		sandbox.selection.highlightBriefly([{ kind: 'machine', machine: name }]);
	}

	function submit(event: Event): void {
		event.preventDefault();
		if (isValid(machine) && !isChecking) session.unawaited(add());
	}
</script>

<dialog bind:this={dialog} aria-labelledby="adding-title" aria-describedby="adding-text" {onclose}>
	<form onsubmit={submit}>
		<h2 id="adding-title">{t.title}</h2>
		<p id="adding-text">{isFull ? t.full(MAX_MACHINES) : t.text}</p>
		{#if !isFull}
			<div class="fields">
				<span aria-hidden="true">{words.name}</span><span aria-hidden="true">{words.memory}</span>
				<MachineInputs
					{fields}
					{machine}
					{era}
					labels={{ name: words.name, memory: words.memory }}
					onchange={(typed) => ([fields, doubtful] = [typed, undefined])}
				/>
			</div>
		{/if}
		<div role="status">
			{#if isChecking}
				<p>{t.checking}</p>
			{:else if doubtful}
				<p class="doubt">{t.changes(doubtful.machine.name)} <code>{doubtful.changed}</code></p>
				<p>{t.otherName}</p>
			{/if}
		</div>
		<div class="buttons">
			<button type="button" class="button" onclick={() => dialog.close()}>{app.settings.t.step.jumpNo}</button>
			{#if !isFull}
				<button class="button primary" disabled={!isValid(machine)}>{doubtful ? t.anyway : t.add}</button>
			{/if}
		</div>
	</form>
</dialog>

<style>
	dialog {
		width: 27.5rem;
		overflow-wrap: anywhere;
	}

	p {
		margin: 0.5rem 0 0.75rem;
		color: var(--ink-2);
		font-size: 0.875rem;
	}

	.doubt {
		color: var(--ink);
	}

	code {
		display: block;
		max-height: 4.5rem;
		margin-top: 0.25rem;
		overflow: clip;
		font-family: var(--mono);
	}

	.fields {
		display: grid;
		grid-template-columns: minmax(0, 1fr) 6.5rem;
		gap: 0.25rem 0.5rem;
	}

	span {
		font-size: 0.875rem;
		font-weight: 600;
	}

	.buttons {
		display: flex;
		flex-wrap: wrap;
		justify-content: flex-end;
		gap: 0.5rem;
		margin-top: 1.25rem;
	}
</style>
