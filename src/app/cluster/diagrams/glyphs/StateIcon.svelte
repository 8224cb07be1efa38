<!--
	@component A 12 px icon for a task's state. A circle fills up while the task starts, and a cross, square or check
	mark shows how it ended. Tasks with a health check show a heart, or a warning sign if they're unhealthy.
-->
<script lang="ts" module>
	import { arc } from 'd3';

	/** Generates the path of a pie slice for a fraction between 0 and 1, clockwise from the top. */
	const pie = arc<number>()
		.innerRadius(0)
		.outerRadius(3.6)
		.startAngle(0)
		.endAngle((share) => 2 * Math.PI * share);
	const HEART = 'M0 5.2-4.8.3a3.1 3.1 0 0 1 4.8-3.9A3.1 3.1 0 0 1 4.8.3z';
	const SHARE: Readonly<Record<string, number>> = { preparing: 0.25, ready: 0.5, starting: 0.75 };
</script>

<script lang="ts">
	import type { TaskMark } from '../../../../core/view/replicas/replicas.ts';

	let { state, health = '' }: { state: TaskMark['state']; health?: TaskMark['health'] } = $props();
</script>

<g class="icon {state}">
	{#if health === 'unhealthy'}
		<path d="M0-5.6 6 5H-6zM0-1.6v3M0 3.2v.1" />
	{:else if health !== ''}
		<path d={HEART} class={['heart', { solid: health === 'healthy' }]} />
	{:else if state === 'running'}
		<circle r="5" class="solid" />
	{:else if state in SHARE}
		<circle r="5" />
		<path d={pie(SHARE[state]!)} class="solid" />
	{:else if state === 'new' || state === 'pending'}
		<circle r="5" stroke-dasharray="2.2 1.8" />
	{:else if state === 'assigned' || state === 'accepted'}
		<circle r="5" />
	{:else if state === 'complete'}
		<path d="M-4.5 .5-1.5 3.5 4.5-3.5" />
	{:else if state === 'failed'}
		<path d="M-4-4 4 4M4-4-4 4" class="thick" />
	{:else if state === 'rejected'}
		<circle r="5" />
		<path d="M-3.4 3.4 3.4-3.4" />
	{:else if state === 'shutdown' || state === 'remove'}
		<rect x="-4" y="-4" width="8" height="8" />
	{:else if state === 'orphaned' || state === 'lost'}
		<path d="M-2.6-2.4a2.7 2.7 0 1 1 4 2.3C.4.6 0 1 0 1.8M0 4.4v.2" class="thick" />
	{/if}
</g>

<style>
	.icon {
		fill: none;
		stroke: currentColor;
		stroke-width: 1.4;
		stroke-linecap: round;
		stroke-linejoin: round;
	}

	.solid {
		fill: currentColor;
		stroke: none;
	}

	circle.solid,
	.heart.solid {
		stroke: currentColor;
	}

	.thick {
		stroke-width: 2;
	}
</style>
