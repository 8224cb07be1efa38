import type { Figure, Setting } from '../../../core/lesson/figure/figure.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { FigureResult } from '../worker/figures.ts';
import { callFigures, nextRunId } from './figure-worker.ts';

/** A whole run of a figure. */
export interface FigureTrace extends Pick<FigureResult, 'outcome' | 'commands'> {
	events: SeenEvent[];
	/** The last event of the figure's setup, and the virtual time at which its `play` script began. */
	from: { t: number; seq: number };
	/** The virtual time at which the last script ended. */
	end: number;
}

/** Simulates a figure's `play` script and then the scripts of the pressed buttons, without showing them. */
export async function traceFigure(figure: Figure, setting: Setting, presses: readonly string[]): Promise<FigureTrace> {
	const id = nextRunId();
	const batches: SeenEvent[][] = [];
	let from: FigureTrace['from'] | undefined;
	try {
		for (let pressed = 0; ; pressed++) {
			await callFigures('begin', id, figure, { ...setting }, presses.slice(0, pressed));
			let batch;
			do {
				batch = await callFigures('resume', id);
				if (!batch) continue;
				batches.push(batch.events);
				from ??= { t: batch.now, seq: batch.events.at(-1)?.seq ?? 0 };
			} while (!batch?.ending);
			if (pressed === presses.length) return { ...batch.ending, events: batches.flat(), from: from!, end: batch.now };
		}
	} finally {
		callFigures('drop', id).catch(() => {});
	}
}
