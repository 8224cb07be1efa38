<!--
	@component The icon of a machine, centred on the origin: a hexagon for a manager, or a server for a worker. The
	leader is filled and has a double outline. One that only thinks it leads is hollow, with a question mark. A cross means
	no power, a square stopped, and two bars paused. A broken link means out of reach, and a lightning badge any other fault.
-->
<script lang="ts">
	import type { MachineMark } from '../../../../core/view/machine-mark.ts';
	import { hexagon } from '../../../ui/icons/hexagon.ts';
	import { ICONS } from '../../../ui/icons/icons.ts';
	import { machineOutline, serverDetails } from '../../../ui/icons/machine-shapes.ts';

	interface Props {
		mark: Pick<MachineMark, 'shape' | 'condition' | 'leader' | 'troubles' | 'isStranded' | 'isPresumed'>;
		r: number;
		/** True if the manager is a Raft candidate, which is drawn with a dashed outline. */
		candidate?: boolean;
		/** True if the machine is running, but the managers can't reach it. */
		isCutOff?: boolean;
		/** True to include a focus ring. */
		ring?: boolean;
	}

	let { mark, r, candidate = false, isCutOff = false, ring = false }: Props = $props();
	let side = $derived(2 * r - 2);
	let outline = $derived(machineOutline(mark.shape, r));
	let cross = $derived(r > 20 ? 8 : r * 0.45);
	let signY = $derived(r > 20 ? -r * 0.3 : 0);
	let badge = $derived(Math.max(5, r * 0.22));
</script>

<g class={['machine', mark.condition, { leader: mark.leader && !mark.isStranded, candidate, small: r <= 11 }]}>
	{#if mark.shape === 'manager'}
		{#if mark.leader || mark.isStranded}<polygon class="second" points={hexagon(r + (r <= 11 ? 2.8 : 6))} />{/if}
		<path class="body" d={outline} />
		{#if ring}<polygon class="ring" points={hexagon(r + 11)} />{/if}
	{:else}
		<path class="body" d={outline} />
		{#if mark.condition === 'up'}
			{const { bays, lights } = $derived(serverDetails(r))}
			<path class="bays" d={bays} />
			<path class="lights" d={lights} stroke-width={Math.max(1.8, side / 7)} />
		{/if}
		{#if ring}<rect
				class="ring"
				x={-side / 2 - 4.5}
				y={-side / 2 - 4.5}
				width={side + 9}
				height={side + 9}
				rx="5"
			/>{/if}
	{/if}
	{#if mark.condition === 'off' || mark.isPresumed}
		<path
			class="sign"
			d="M{-cross} {signY - cross}l{2 * cross} {2 * cross}M{cross} {signY - cross}l{-2 * cross} {2 * cross}"
		/>
	{:else if mark.condition === 'down'}
		<rect class="stop" x={-cross * 0.8} y={signY - cross * 0.8} width={cross * 1.6} height={cross * 1.6} />
	{:else if mark.isStranded}
		<path
			class="sign"
			transform="translate(0 {signY}) scale({cross / 4})"
			d="M-2.4-2a2.4 2.4 0 1 1 3.6 2C.4.5 0 .9 0 1.6M0 4v.2"
		/>
	{:else if mark.condition === 'paused'}
		<path
			class="sign"
			d="M{-cross * 0.45} {signY - cross * 0.8}v{cross * 1.6}M{cross * 0.45} {signY - cross * 0.8}v{cross * 1.6}"
		/>
	{:else if mark.condition === 'locked'}
		<path
			class="sign"
			transform="translate(0 {signY}) scale({Math.min(1, cross / 6)})"
			d="M-1 0a3 3 0 1 1-6 0a3 3 0 1 1 6 0H7M4.5 0v3M7 0v3.5"
		/>
	{/if}
	{#if isCutOff}
		<g class="trouble cut" transform="translate({r * 0.65} {r * 0.7}) scale({Math.max(badge, r * 0.7) / 9})">
			<circle r="9" />
			<path
				transform="rotate(-45)"
				d="M-2-2.3h-2.4a2.3 2.3 0 0 0 0 4.6H-2M2-2.3h2.4a2.3 2.3 0 0 1 0 4.6H2M0-6.4v1.6M0 6.4v-1.6"
			/>
		</g>
	{/if}
	{#if mark.troubles}
		<g class="trouble" transform="translate({r * 0.8} {-r * 0.8}) scale({badge / 9})">
			<circle r="9" />
			<path d={ICONS.bolt} transform="translate(-6.4 -6.4) scale(0.8)" />
		</g>
	{/if}
</g>

<style>
	.body {
		fill: var(--panel);
		stroke: var(--ink);
		stroke-width: 1.6;
		stroke-linejoin: round;
		transition:
			fill var(--t-mark) var(--e-out),
			stroke var(--t-mark) var(--e-out);
	}

	.second {
		fill: none;
		stroke: var(--outline);
		stroke-width: 1.6;
		stroke-linejoin: round;
	}

	.leader .body {
		fill: var(--honey);
		stroke: var(--outline);
		stroke-width: 2;
	}

	.small .body {
		stroke-width: 1.4;
	}

	.small .second {
		stroke-width: 1.1;
	}

	.candidate .body {
		stroke-dasharray: 6 4;
	}

	.down .body,
	.off .body {
		fill: none;
		stroke: var(--ink-3);
	}

	.stop {
		fill: var(--ink-2);
	}

	.paused .body {
		fill: var(--sunk);
	}

	.bays,
	.lights {
		stroke: var(--ink);
		stroke-linecap: round;
	}

	.bays {
		stroke-width: 1.2;
	}

	.sign {
		fill: none;
		stroke: var(--ink-2);
		stroke-width: 1.8;
		stroke-linecap: round;
	}

	.small .sign {
		stroke-width: 1.3;
	}

	.trouble circle {
		fill: var(--bad-soft);
		stroke: var(--bad-ink);
		stroke-width: 1.6;
	}

	.trouble path {
		fill: var(--bad-ink);
	}

	.cut path {
		fill: none;
		stroke: var(--bad-ink);
		stroke-width: 1.5;
		stroke-linecap: round;
	}

	.ring {
		display: none;
		fill: none;
		stroke: var(--focus);
		stroke-width: 2;
	}

	:global([data-mark]:focus-visible) > .machine .ring {
		display: inline;
	}
</style>
