<!-- @component Animates a sample of the latest requests. A filled dot is a request, and a hollow dot is its reply. -->
<script lang="ts">
	import { create, easeLinear } from 'd3';
	import { untrack } from 'svelte';
	import { fromAction } from 'svelte/attachments';
	import type { AppViewModel } from '../../../../core/view/app/app.ts';
	import { TIMES, translate } from '../motion.ts';
	import { tween } from '../tween.ts';
	import type { Arrangement } from './arrange.ts';
	import { requestSegments, type PathSegment } from './request-segments.ts';

	interface AnimatedRequest {
		seq: number;
		/** Identifies the route. Requests that follow the same links have the same value. */
		route: string;
		segments: PathSegment[];
	}

	let { view, layout }: { view: AppViewModel; layout: Arrangement } = $props();
	const MAX_DOTS = 16;
	const MAX_DOTS_PER_ROUTE = 2;
	let requests = $state.raw<AnimatedRequest[]>([]);
	let newest = $derived(view.trips.at(-1)?.seq ?? 0);
	let seen = untrack(() => newest);

	$effect(() => {
		void newest;
		untrack(addNewRequests);
	});

	function addNewRequests(): void {
		for (const trip of view.trips.filter(({ seq }) => seq > seen)) {
			const route = trip.legs.map(({ key }) => key).join();
			const most = requests.length < MAX_DOTS / 4 ? MAX_DOTS_PER_ROUTE : 1;
			if (requests.length >= MAX_DOTS || requests.filter((one) => one.route === route).length >= most) continue;
			const segments = requestSegments(trip, view.boxes, layout);
			if (segments.length > 0) requests = [...requests, { seq: trip.seq, route, segments }];
		}
		seen = newest;
	}

	function animate(dot: SVGCircleElement, { seq, segments }: AnimatedRequest) {
		// Use detached path elements, because measuring them doesn't force a page layout.
		const paths = segments.map(({ d }) => create<SVGPathElement>('svg:path').attr('d', d).node()!);
		const lengths = paths.map((path) => path.getTotalLength());
		const step = (t: number): void => {
			const i = Math.min(paths.length - 1, Math.floor(t * paths.length));
			const share = t * paths.length - i;
			const { isReply } = segments[i]!;
			dot.setAttribute('transform', translate(paths[i]!.getPointAtLength(lengths[i]! * (isReply ? 1 - share : share))));
			dot.classList.toggle('reply', isReply);
		};
		step(0);
		const onend = (): void => void (requests = requests.filter((one) => one.seq !== seq));
		return { destroy: tween({ ms: paths.length * TIMES.hop, ease: easeLinear, step, onend }) };
	}
</script>

{#each requests as flight (flight.seq)}<circle class="dot" r="4" {@attach fromAction(animate, () => flight)} />{/each}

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
