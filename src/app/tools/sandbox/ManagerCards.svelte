<!-- @component Radio buttons for the number of managers. Each shows how many failures that number tolerates. -->
<script lang="ts">
	import { hexagon } from '../../ui/icons/hexagon.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { MANAGER_COUNTS } from './start-shape.ts';
	import { SANDBOX_TEXTS } from './texts.ts';

	let { managers = $bindable() }: { managers: number } = $props();
	const settings = useSettings();
	let t = $derived(SANDBOX_TEXTS[settings.language].start);
</script>

<fieldset>
	<legend>{t.managers}</legend>
	<div class="cards">
		{#each MANAGER_COUNTS as count, i (count)}
			<label class={['card', { chosen: managers === count }]}>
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

<style>
	fieldset {
		margin: 0 0 1.75rem;
		padding: 0;
		border: 0;
	}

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

	@media (max-width: 479.98px) {
		.cards {
			grid-template-columns: 1fr 1fr;
		}

		.card {
			padding: 0.75rem 0.625rem;
		}
	}
</style>
