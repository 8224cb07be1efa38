import { SWARMLAB_VERSION, versionOf } from '../../../core/world/recording-version.ts';
import type { Input, Recording } from '../../../core/world/recording.ts';

/**
 * The page's copy of the worker's recording. The recording can't be requested while the page is closing or the worker
 * is hung, so the worker reports every input before applying it.
 */
export class RecordingCopy {
	private readonly inputs: Input[] = [];
	/** Keys that were sent to the worker, but that it hasn't reported back yet. */
	private readonly typed: { machine: string; data: string }[] = [];

	/** @param whole the recording that the simulation starts from */
	constructor(private whole: Recording) {}

	/**
	 * The number of inputs that the simulation has reached. During a replay, this is less than the recording's length.
	 */
	get reached(): number {
		return this.inputs.length;
	}

	/**
	 * Updates the copy from the worker's full recording. If a replay was interrupted, the inputs that it didn't reach are
	 * preserved.
	 */
	update(recording: Recording): void {
		const { inputs, end } = recording.inputs.length < this.whole.inputs.length ? this.whole : recording;
		this.whole = { ...recording, inputs, end };
		this.add(0, recording.inputs);
	}

	/**
	 * Appends inputs and ignores duplicates. An input can arrive twice, because call responses and streamed messages
	 * aren't ordered.
	 * @param first the index of `inputs[0]` in the recording
	 */
	add(first: number, inputs: readonly Input[]): void {
		if (first > this.inputs.length) return;
		for (const input of inputs.slice(this.inputs.length - first)) {
			this.inputs.push(input);
			const [next] = this.typed;
			if (input.type === 'key' && input.machine === next?.machine && input.data === next.data) this.typed.shift();
		}
	}

	type(machine: string, data: string): void {
		this.typed.push({ machine, data });
	}

	/** Returns a recording of all inputs that the worker has confirmed. It omits the outcome, which may be stale. */
	confirmed(now: number): Recording {
		const { outcome: _, ...whole } = this.whole;
		const inputs = this.inputs.length > whole.inputs.length ? [...this.inputs] : whole.inputs;
		// Set `madeBy` below, because a recording without it is assumed to come from version 0.1.0.
		const end = Math.max(whole.end, now, inputs.at(-1)?.t ?? 0);
		return { madeBy: SWARMLAB_VERSION, ...whole, version: versionOf({ ...whole, inputs }), inputs, end };
	}

	/** Returns the recording, including keys that the worker hasn't confirmed yet. */
	withTyped(now: number): Recording {
		const taken = this.confirmed(now);
		const pending = this.typed.map((key): Input => ({ t: taken.end, type: 'key', ...key }));
		return { ...taken, inputs: [...taken.inputs, ...pending] };
	}
}
