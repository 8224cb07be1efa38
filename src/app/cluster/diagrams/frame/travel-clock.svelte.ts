import { easeLinear } from 'd3';
import { untrack } from 'svelte';
import type { StillOf } from '../../../../core/view/moments/story.ts';
import { travelOf } from '../../../../core/view/moments/travel.ts';
import type { Live } from '../diagram-props.ts';
import { tween } from '../tween.ts';
import type { MotionState } from './motion-state.svelte.ts';

/** Says how far the travellers of a beat or a story's moment have got. Create it during component initialisation. */
export class TravelClock {
	private progress = $state.raw<{ key: string; share: number }>();

	constructor(
		private readonly props: () => { live: Live | undefined; still: StillOf<unknown> | undefined },
		private readonly motion: MotionState
	) {
		$effect(() => {
			const { key } = this;
			if (key === undefined) return;
			const ms = untrack(() => (this.live?.beat ?? this.travel)!.ms);
			const stop = tween({ ms, ease: easeLinear, step: (share) => (this.progress = { key, share }) });
			return () => {
				stop();
				this.progress = undefined;
			};
		});
	}

	private readonly live = $derived.by(() => this.props().live);
	private readonly still = $derived.by(() => this.props().still);
	/** What travels in the story's moment. */
	readonly travel = $derived(this.still && travelOf(this.still));

	/** Names what this clock has to move by itself, because no film or figure keeps the time. */
	private readonly key = $derived.by(() => {
		const { live, still } = this;
		if (!live || live.share !== undefined) return undefined;
		if (live.beat) return `beat ${live.beat.id}`;
		return still && this.travel && this.motion.canAnimate(1) ? `${still.moments[0]!.at.seq} ${still.index}` : undefined;
	});

	/** From 0 to 1, which means that everything has arrived. */
	readonly share: number = $derived.by(() => {
		if (this.key === undefined) return this.live?.share ?? 1;
		return this.progress?.key === this.key ? this.progress.share : 0;
	});
}
