<!-- @component Animates a sample of the latest requests. A filled dot is a request, and a hollow dot is its reply. -->
<script lang="ts">
	import { create, easeLinear } from 'd3';
	import { untrack } from 'svelte';
	import type { AppViewModel } from '../../../../core/view/app.ts';
	import { TIMES, translate } from '../motion.ts';
	import { tween } from '../tween.ts';
	import type { Arrangement } from './arrange.ts';
	import { stretchesOf, type Stretch } from './flights.ts';

	interface Flight {
		seq: number;
		/** Identifies the route. Requests that follow the same links have the same value. */
		route: string;
		stretches: Stretch[];
	}

	let { view, places }: { view: AppViewModel; places: Arrangement } = $props();
	const MOST = 16;
	const MOST_ON_ROUTE = 2;
	let flights = $state.raw<Flight[]>([]);
	let newest = $derived(view.trips.at(-1)?.seq ?? 0);
	let seen = untrack(() => newest);

	$effect(() => {
		void newest;
		untrack(takeOff);
	});

	function takeOff(): void {
		for (const trip of view.trips.filter(({ seq }) => seq > seen)) {
			const route = trip.legs.map(({ key }) => key).join();
			const most = flights.length < MOST / 4 ? MOST_ON_ROUTE : 1;
			if (flights.length >= MOST || flights.filter((one) => one.route === route).length >= most) continue;
			const stretches = stretchesOf(trip, view.boxes, places);
			if (stretches.length > 0) flights = [...flights, { seq: trip.seq, route, stretches }];
		}
		seen = newest;
	}

	function fly(dot: SVGCircleElement, { seq, stretches }: Flight) {
		// Use detached path elements, because measuring them doesn't force a page layout.
		const paths = stretches.map(({ d }) => create<SVGPathElement>('svg:path').attr('d', d).node()!);
		const lengths = paths.map((path) => path.getTotalLength());
		const step = (t: number): void => {
			const i = Math.min(paths.length - 1, Math.floor(t * paths.length));
			const share = t * paths.length - i;
			const { isReply } = stretches[i]!;
			dot.setAttribute('transform', translate(paths[i]!.getPointAtLength(lengths[i]! * (isReply ? 1 - share : share))));
			dot.classList.toggle('reply', isReply);
		};
		step(0);
		const onend = (): void => void (flights = flights.filter((one) => one.seq !== seq));
		return { destroy: tween({ ms: paths.length * TIMES.hop, ease: easeLinear, step, onend }) };
	}
</script>

{#each flights as flight (flight.seq)}<circle class="dot" r="4" use:fly={flight} />{/each}

<style>
	.dot {
		fill: var(--req);
		stroke: var(--req);
		stroke-width: 1.6;
		pointer-events: none;
	}

	.dot:global(.reply) {
		fill: var(--panel);
	}
</style>
