<!-- @component A picture of the machines that a sandbox will have. -->
<script lang="ts">
	import type { MachineShape } from '../../../core/world/cluster-shape.ts';
	import { hexagon } from '../../ui/icons/hexagon.ts';
	import { machinePath } from '../../ui/icons/machine-shapes.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { SANDBOX_TEXTS } from './texts.ts';

	let { machines, formed }: { machines: readonly MachineShape[]; formed: boolean } = $props();
	let managers = $derived(machines.filter(({ role }) => role === 'manager').length);
	let workers = $derived(machines.length - managers);
	/** The most characters that fit into a machine, in the usual font and in the small one. */
	const CHARACTERS = { usual: 5, small: 10 };
	let labels = $derived(machines.map(({ name }) => shortened(name.split('.')[0]!)));
	let isSmall = $derived(labels.some(({ length }) => length > CHARACTERS.usual));
	const settings = useSettings();
	let t = $derived(SANDBOX_TEXTS[settings.language].start);
	let quorum = $derived(Math.floor(managers / 2) + 1);
	let ring = $derived(
		Array.from({ length: managers }, (_, i) => {
			const angle = (2 * Math.PI * i) / managers - Math.PI / 2;
			const radius = managers === 1 ? 0 : managers === 3 ? 118 : 137;
			return { name: labels[i]!, x: 210 + radius * Math.cos(angle), y: 175 + radius * Math.sin(angle) };
		})
	);
	let links = $derived(ring.flatMap((a, i) => ring.slice(i + 1).map((b) => ({ a, b }))));
	/** Maximum number of workers that are drawn with their names. */
	const MAX_NAMED = 5;
	const PER_ROW = 13;
	let boxes = $derived(
		Array.from({ length: workers }, (_, i) => ({ name: labels[managers + i]!, ...workerPosition(i, workers) }))
	);

	/** Drops the middle of a long name, because names usually differ at their ends. */
	function shortened(name: string): string {
		return name.length > CHARACTERS.small ? `${name.slice(0, CHARACTERS.small - 5)}…${name.slice(-4)}` : name;
	}

	function workerPosition(i: number, count: number): { x: number; y: number } {
		if (count <= MAX_NAMED) return { x: 210 + (i - (count - 1) / 2) * 84, y: 392 };
		const row = Math.floor(i / PER_ROW);
		const inRow = Math.min(PER_ROW, count - row * PER_ROW);
		return { x: 210 + ((i % PER_ROW) - (inRow - 1) / 2) * 30, y: 372 + row * 30 };
	}
</script>

<svg class={{ small: isSmall }} viewBox="0 0 420 500" role="img" aria-label={t.preview(managers, workers)}>
	{#if formed}
		{#each links as { a, b }, i (i)}<line x1={a.x} y1={a.y} x2={b.x} y2={b.y} />{/each}
	{/if}
	{#each ring as { name, x, y }, i (i)}
		<g transform="translate({x} {y})">
			<path class="machine" d={machinePath('manager', managers >= 5 ? 36 : 42)} /><text y="4.5">{name}</text>
		</g>
	{/each}
	{#each boxes as { name, x, y }, i (i)}
		<g transform="translate({x} {y})">
			{#if boxes.length > MAX_NAMED}
				<path class="machine" d={machinePath('worker', 10)} />
			{:else}
				<rect x="-38" y="-20" width="76" height="40" rx="6" />
				{#if !isSmall}<path class="machine" transform="translate(-22 0)" d={machinePath('worker', 8)} />{/if}
				<text x={isSmall ? 0 : 8} y="4.5">{name}</text>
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

<style>
	svg {
		width: 100%;
		max-width: 34rem;
		max-height: 92%;
	}

	.machine,
	polygon,
	rect {
		fill: var(--panel);
		stroke: var(--outline);
		stroke-width: 1.5;
		stroke-linecap: round;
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

	.small > g:not(.gauge) text {
		font-size: 0.625rem;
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

	.vote {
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
</style>
