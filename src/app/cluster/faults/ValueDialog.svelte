<!--
	@component A dialog for entering a fault's value, such as a delay or loss rate. It previews the resulting `fault`
	command.
-->
<script lang="ts">
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Segmented from '../../ui/widgets/Segmented.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { DEFAULT_VALUES, plainNumber, rangeOf, RANGES, faultArguments, type ValueFault } from './values.ts';

	let { session, fault, onclose }: { session: Session; fault: ValueFault; onclose: () => void } = $props();
	const settings = useSettings();
	let t = $derived(CLUSTER_TEXTS[settings.language].breaking.value);
	let dialog: HTMLDialogElement;
	let field: HTMLInputElement;
	// svelte-ignore state_referenced_locally
	const first = DEFAULT_VALUES[fault.kind];
	let text = $state(first.text);
	let unit = $state(first.unit);
	let isBehind = $state(true);
	let error = $state('');
	let range = $derived(rangeOf(fault.kind, unit));
	let command = $derived(faultArguments(fault, text, unit, isBehind));

	$effect(() => {
		dialog.showModal();
		field.select();
	});

	async function cause(event: Event): Promise<void> {
		event.preventDefault();
		if (command === undefined) return field.focus();
		error = (await session.fault(command)).error ?? '';
		// The dialog may have been closed while the fault was being applied.
		if (error === '') dialog?.close();
	}
</script>

<dialog bind:this={dialog} aria-labelledby="value-title" {onclose} onkeydown={(event) => event.stopPropagation()}>
	<form novalidate onsubmit={(event) => void cause(event)}>
		<h2 id="value-title">{t.title[fault.kind]}</h2>
		<div class="value">
			<input
				type="text"
				inputmode={range.hasFractions ? 'decimal' : 'numeric'}
				autocomplete="off"
				aria-label={t.number}
				aria-invalid={command === undefined}
				aria-describedby="value-range"
				bind:this={field}
				bind:value={text}
			/>
			{#if RANGES[fault.kind].length > 1}
				<Segmented
					label={t.unit}
					options={RANGES[fault.kind].map(({ unit }) => ({ value: unit, text: t.units[unit] }))}
					value={unit}
					onchange={(chosen) => (unit = chosen)}
				/>
			{:else}
				<span>{t.units[unit]}</span>
			{/if}
		</div>
		<input
			type="range"
			aria-label={t.slider}
			min={range.least}
			max={range.sliderMax}
			value={Number(plainNumber(text)) || 0}
			oninput={(event) => (text = event.currentTarget.value)}
		/>
		{#if fault.kind === 'clock'}
			<Segmented
				label={t.direction}
				wide
				options={[
					{ value: true, text: t.behind },
					{ value: false, text: t.ahead }
				]}
				value={isBehind}
				onchange={(chosen) => (isBehind = chosen)}
			/>
		{/if}
		<p id="value-range" class={{ error: command === undefined }}>
			{t.range(range.least, range.most, range.hasFractions === true)}
		</p>
		<p class="command"><span>$</span> <code>fault {command ?? `${fault.prefix} …`}</code></p>
		{#if error}<p class="error" role="alert">{error}</p>{/if}
		<div class="buttons">
			<button type="button" class="button" onclick={() => dialog.close()}>
				{CLUSTER_TEXTS[settings.language].breaking.cancel}
			</button>
			<button class="button primary">{t.cause}</button>
		</div>
	</form>
</dialog>

<style>
	dialog {
		width: 22rem;
		padding: 1.25rem;
	}

	h2 {
		font-size: 1rem;
		line-height: 1.35;
	}

	.value {
		display: flex;
		align-items: center;
		gap: 0.625rem;
		margin-top: 0.75rem;
	}

	input[type='text'] {
		flex: 1;
		min-width: 4rem;
		min-height: max(2.25rem, var(--hit));
		padding: 0.25rem 0.625rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
		/* Use at least 1rem, because phones zoom in on inputs with smaller text. */
		font: 500 1rem/1.3 var(--mono);
	}

	input[aria-invalid='true'] {
		border-color: var(--bad);
	}

	input[type='range'] {
		width: 100%;
		min-height: var(--hit);
		margin: 0.25rem 0;
		accent-color: var(--ink);
	}

	p {
		margin-top: 0.375rem;
		color: var(--ink-2);
		font-size: 0.78125rem;
	}

	.command {
		padding: 0.5rem 0.75rem;
		border-radius: 6px;
		background: var(--sunk);
		overflow-wrap: anywhere;
	}

	.command span {
		color: var(--ok-ink);
		font-family: var(--mono);
	}

	.command code {
		color: var(--ink);
	}

	.error {
		color: var(--bad-ink);
	}

	.buttons {
		display: flex;
		justify-content: flex-end;
		gap: 0.5rem;
		margin-top: 1rem;
	}
</style>
