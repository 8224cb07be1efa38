<!--
	@component A machine's icon: a hexagon for a manager, or a server for a worker. It also shows whether the machine is
	the leader, down, paused or locked.
-->
<script lang="ts">
	import { ICON_RADIUS, machineOutline, machinePath } from './machine-shapes.ts';
	import type { MachineMark } from '../../../core/view/machine-mark.ts';

	type Props = { mark: Pick<MachineMark, 'shape' | 'leader' | 'condition'>; size?: number };
	let { mark, size = 16 }: Props = $props();
</script>

<svg
	width="{size / 16}rem"
	height="{size / 16}rem"
	viewBox="-8 -8 16 16"
	aria-hidden="true"
	class={[mark.condition, { leader: mark.leader }]}
>
	<path d={(mark.condition === 'up' ? machinePath : machineOutline)(mark.shape, ICON_RADIUS)} class="body" />
	{#if mark.condition === 'down' || mark.condition === 'off'}
		<path d="M-3-3l6 6M3-3l-6 6" class="sign" />
	{:else if mark.condition === 'paused'}
		<path d="M-1.75-2.5v5M1.75-2.5v5" class="sign" />
	{:else if mark.condition === 'locked'}
		<path d="M-.4 0a1.6 1.6 0 1 1-3.2 0 1.6 1.6 0 1 1 3.2 0H3.4M2 0v1.6" class="sign" />
	{/if}
</svg>

<style>
	.body {
		fill: none;
		stroke: currentColor;
		stroke-width: 1.5;
		stroke-linecap: round;
		stroke-linejoin: round;
	}

	.leader .body {
		fill: var(--honey);
		stroke: var(--outline);
	}

	.down .body,
	.off .body {
		fill: none;
		stroke: var(--ink-3);
	}

	.sign {
		fill: none;
		stroke: currentColor;
		stroke-width: 1.4;
		stroke-linecap: round;
	}
</style>
