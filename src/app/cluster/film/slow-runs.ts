// Puts slow motion into a film's runs.
import { sum } from 'd3';
import { ClusterView, type SeenEvent } from '../../../core/view/cluster.ts';
import { isDrawn } from '../../../core/view/ingress/port-requests.ts';
import { reviveView } from '../../../core/view/revive.ts';
import { BeatFinder, topicsOf, type RecordedBeat } from '../../simulation/worker/beat-finder.ts';
import type { Run, Shot } from './film.ts';

/**
 * Returns all the beats of a trace.
 * @param start the cluster before the first event, unless the trace begins with the simulation
 */
export function beatsIn(events: readonly SeenEvent[], start?: ClusterView): RecordedBeat[] {
	const view = start ? reviveView(structuredClone(start)) : new ClusterView();
	const finder = new BeatFinder(['election', 'change', 'request']);
	for (const event of events) {
		view.apply(event);
		finder.add(event, view);
	}
	return finder.beats;
}

/** Returns a run that also stops at these beats, and takes that much longer. */
export const withBeats = (run: Run, beats: readonly RecordedBeat[]): Run =>
	beats.length > 0 ? { ...run, beats, ms: run.ms + sum(beats, ({ beat }) => beat.ms) } : run;

/** Returns a run that also stops for those of `all` beats that lie within it, and that the diagram can show. */
export function slowRun(run: Run, diagram: Shot['diagram'], all: readonly RecordedBeat[]): Run {
	const { from, to } = run;
	const beats = all.filter(
		({ beat, at }) =>
			topicsOf(diagram).includes(beat.topic) &&
			(beat.topic !== 'request' || isDrawn(beat.journey)) &&
			at.seq >= from.seq &&
			at.seq < to.seq &&
			at.t >= from.t &&
			at.t <= to.t
	);
	return withBeats(run, beats);
}
