<!-- @component A dialog for choosing and confirming the two sides of a network partition. -->
<script lang="ts">
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
	import { markOfMachine } from '../../../core/view/machine-mark.ts';
	import MachineGlyph from '../../ui/icons/MachineGlyph.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';

	interface Props {
		session: Session;
		/** The machines that are initially on the first side of the partition. */
		side: readonly string[];
		/** True if the user still has to choose the sides, and false if they were drawn with a line. */
		isChosen?: boolean;
		/** The end of the drawn line, in viewport coordinates. The dialog opens next to this point. */
		at?: { x: number; y: number } | undefined;
		onclose: () => void;
	}

	let { session, side, isChosen = false, at, onclose }: Props = $props();
	const settings = useSettings();
	let t = $derived(CLUSTER_TEXTS[settings.language].breaking);
	let dialog: HTMLDialogElement;
	let splitButton: HTMLButtonElement;
	let error = $state('');
	// svelte-ignore state_referenced_locally
	let checked = $state.raw<ReadonlySet<string>>(new Set(side));
	let names = $derived(session.machines.map(({ name }) => name));
	let sides = $derived([names.filter((name) => checked.has(name)), names.filter((name) => !checked.has(name))]);
	let isSplit = $derived(sides.every((names) => names.length > 0));
	let fault = $derived(`partition ${sides.map((names) => names.join(' ')).join(' | ')}`);
	let marks = $derived(
		new Map(names.map((name) => [name, markOfMachine(session.facts.cluster, name, session.shapeOf(name))]))
	);

	$effect(() => {
		dialog.showModal();
		// If the user drew the partition, focus the confirm button, because the sides are already chosen.
		if (!isChosen) splitButton.focus();
		if (!at || settings.touch) return;
		const { width, height } = dialog.getBoundingClientRect();
		const within = (wanted: number, size: number, room: number): string =>
			`${Math.max(8, Math.min(room - size - 8, wanted))}px`;
		Object.assign(dialog.style, {
			margin: '0',
			left: within(at.x + 16, width, innerWidth),
			top: within(at.y - height / 2, height, innerHeight)
		});
	});

	function toggle(name: string, isOn: boolean): void {
		const next = new Set(checked);
		if (isOn) next.add(name);
		else next.delete(name);
		checked = next;
	}

	async function split(): Promise<void> {
		error = (await session.fault(fault)).error ?? '';
		// The dialog may have been closed while the fault was being applied.
		if (error === '') dialog?.close();
	}
</script>

<dialog bind:this={dialog} aria-labelledby="split-title" {onclose} onkeydown={(event) => event.stopPropagation()}>
	<h2 id="split-title">{isChosen ? t.choose : t.sides}</h2>
	<div class="machines">
		{#each names as name (name)}
			<label>
				<input
					type="checkbox"
					checked={checked.has(name)}
					onchange={(event) => toggle(name, event.currentTarget.checked)}
				/>
				<MachineGlyph mark={marks.get(name)!} />{name}
			</label>
		{/each}
	</div>
	<dl aria-live="polite">
		{#each sides as names, i (i)}
			<div>
				<!-- As in the diagrams, side A is the one with the first machine. -->
				<dt>{t.side(names.includes(session.machines[0]!.name) ? 'A' : 'B')}</dt>
				<dd>{names.join(', ') || t.nobody}</dd>
			</div>
		{/each}
	</dl>
	{#if error}<p class="error" role="alert">{error}</p>{/if}
	<div class="buttons">
		<button class="button" onclick={() => dialog.close()}>{t.cancel}</button>
		<button class="button primary" bind:this={splitButton} disabled={!isSplit} onclick={() => void split()}>
			{t.doSplit}
		</button>
	</div>
</dialog>

<style>
	dialog {
		width: 21rem;
		padding: 1.25rem;
	}

	h2 {
		font-size: 1rem;
		line-height: 1.35;
	}

	.machines {
		display: grid;
		grid-template-columns: repeat(auto-fill, minmax(6.5rem, 1fr));
		gap: 0 0.5rem;
		max-height: 40dvh;
		margin: 0.625rem 0;
		overflow-y: auto;
	}

	label {
		display: flex;
		align-items: center;
		gap: 0.375rem;
		min-height: var(--hit);
		font: 500 0.8125rem/1.3 var(--mono);
	}

	dl {
		padding: 0.5rem 0.75rem;
		border-radius: 6px;
		background: var(--sunk);
		font-size: 0.8125rem;
	}

	dl > div {
		display: flex;
		gap: 0.75rem;
	}

	dt {
		flex: none;
		font-weight: 600;
	}

	dd {
		margin: 0;
		font-family: var(--mono);
		overflow-wrap: anywhere;
	}

	.error {
		margin-top: 0.5rem;
		color: var(--bad-ink);
	}

	.buttons {
		display: flex;
		justify-content: flex-end;
		gap: 0.5rem;
		margin-top: 1rem;
	}
</style>
