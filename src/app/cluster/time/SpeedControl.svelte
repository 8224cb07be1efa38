<!-- @component A button that opens a slider for the simulation speed. -->
<script lang="ts">
	import Icon from '../../ui/icons/Icon.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Popover from '../../ui/widgets/Popover.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';

	let { session, compact = false }: { session: Session; compact?: boolean } = $props();
	const settings = useSettings();
	let t = $derived(settings.t.time);
	const SPEEDS = [0.1, 0.25, 0.5, 1, 2, 5, 10, 25, 100] as const;
	let open = $state(false);
	/**
	 * The speed that the user just selected. It overrides the worker's reported speed for a second, so that the slider
	 * doesn't jump back between key presses.
	 */
	let wanted = $state<number | undefined>();
	let speed = $derived(wanted ?? session.playback.status.speed);
	let resetTimer: ReturnType<typeof setTimeout> | undefined;
	function choose(value: number): void {
		wanted = value;
		clearTimeout(resetTimer);
		resetTimer = setTimeout(() => (wanted = undefined), 1000);
		session.playback.setSpeed(value);
	}
	let at = $derived(
		SPEEDS.reduce<number>((best, value, i) => (Math.abs(value - speed) < Math.abs(SPEEDS[best]! - speed) ? i : best), 0)
	);
	const name = (value: number): string => `${value}×`;
</script>

<Popover bind:open label={t.speed} side="above" align="end" role="dialog">
	{#snippet trigger(opens)}
		<button class={['button speed', { compact }]} aria-label={t.speedOf(name(speed))} title={t.speed} {@attach opens}>
			{name(speed)}{#if !compact}<Icon name="chevron-down" size={14} />{/if}
		</button>
	{/snippet}
	<div class="body">
		<label for="speed">{t.speed}<output>{name(speed)}</output></label>
		<input
			id="speed"
			data-first
			type="range"
			min="0"
			max={SPEEDS.length - 1}
			step="1"
			value={at}
			aria-valuetext={name(speed)}
			oninput={(event) => choose(SPEEDS[Number(event.currentTarget.value)]!)}
		/>
		<div class="marks">
			{#each SPEEDS as value (value)}
				<button class={{ here: value === speed }} onclick={() => choose(value)}>{value}</button>
			{/each}
		</div>
		<p>{t.collapsed}</p>
	</div>
</Popover>

<style>
	.speed {
		min-width: 3.25rem;
		font-family: var(--mono);
		font-size: 0.8125rem;
	}

	.compact {
		min-width: 2.75rem;
		padding: 0;
	}

	.body {
		display: grid;
		gap: 0.375rem;
		width: 19rem;
		padding: 0.5rem 0.625rem;
	}

	label {
		display: flex;
		justify-content: space-between;
		font-weight: 600;
	}

	output {
		font-family: var(--mono);
	}

	input {
		width: 100%;
		margin: 0;
		accent-color: var(--solid);
	}

	.marks {
		display: flex;
		justify-content: space-between;
	}

	.marks button {
		min-width: 1.75rem;
		min-height: 1.75rem;
		border-radius: 4px;
		color: var(--ink-2);
		font: 400 0.71875rem/1 var(--mono);
		text-align: center;
	}

	.marks button:hover {
		background: var(--hover);
	}

	.marks .here {
		color: var(--ink);
		font-weight: 600;
	}

	p {
		color: var(--ink-2);
		font-size: 0.75rem;
	}
</style>
