import { SWARMLAB_VERSION, versionOf } from '../../../core/world/recording-version.ts';
import type { Input, Recording } from '../../../core/world/recording.ts';

/**
 * The page's copy of a running simulation's recording. When the page is being closed or the worker has stopped answering, it's
 * too late to ask for one. So the simulation reports every input before it takes effect.
 */
export class RecordingCopy {
	private readonly inputs: Input[] = [];
	/** Keys that are on their way to the simulation. */
	private readonly typed: { machine: string; data: string }[] = [];

	/** @param whole what the simulation begins with */
	constructor(private whole: Recording) {}

	/** How many inputs the simulation has got to. During a replay, there are more to come. */
	get reached(): number {
		return this.inputs.length;
	}

	/** Takes the whole recording, as the simulation has it now. If a replay has stopped on its way, the rest stays. */
	take(recording: Recording): void {
		const { inputs, end } = recording.inputs.length < this.whole.inputs.length ? this.whole : recording;
		this.whole = { ...recording, inputs, end };
		this.add(0, recording.inputs);
	}

	/**
	 * Answers and the stream can overtake each other, so an input may arrive twice.
	 * @param first the place of `inputs` in the recording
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

	/** Everything that the simulation has taken. The outcome is left out, because it may be out of date. */
	taken(now: number): Recording {
		const { outcome: _, ...whole } = this.whole;
		const inputs = this.inputs.length > whole.inputs.length ? [...this.inputs] : whole.inputs;
		// Without a version, it would be taken for a recording of 0.1.0.
		const end = Math.max(whole.end, now, inputs.at(-1)?.t ?? 0);
		return { madeBy: SWARMLAB_VERSION, ...whole, version: versionOf({ ...whole, inputs }), inputs, end };
	}

	/** The same with the keys that are still on their way. */
	withTyped(now: number): Recording {
		const taken = this.taken(now);
		const late = this.typed.map((key): Input => ({ t: taken.end, type: 'key', ...key }));
		return { ...taken, inputs: [...taken.inputs, ...late] };
	}
}
