/** A period in which one machine couldn't reach another. */
export interface Silence {
	/** The trace event that caused the outage, or 0 if there was no outage. */
	by: number;
	/** The trace event that ended the outage, or 0 if it is ongoing. */
	endedBy: number;
}

export const NO_SILENCE: Silence = { by: 0, endedBy: 0 };

/** Rates the link from one machine to another, from 0 (healthy) to 1 (unusable). */
type Trouble = (from: string, to: string) => number;

/** The minimum severity that counts as an outage. Below it, messages still arrive in time. */
const SILENCING = 0.1;
const STATES_KEPT = 100;

/** Records the network's state after each change, so that the trace can name the event that caused an outage. */
export class NetworkHistory {
	private readonly states: { by: number; trouble: Trouble }[] = [];

	/** Records the network's state after the trace event `by`. */
	note(by: number, trouble: Trouble): void {
		this.states.push({ by, trouble });
		if (this.states.length > STATES_KEPT) this.states.shift();
	}

	/** Returns the ongoing or most recent outage between two machines. */
	between(speaker: string, listener: string): Silence {
		const { states } = this;
		// Use the worse of the two directions, because a lost request also means a missing response.
		const at = (i: number): number => {
			const trouble = states[i]?.trouble;
			return trouble ? Math.max(trouble(speaker, listener), trouble(listener, speaker)) : 0;
		};
		let last = states.length - 1;
		while (last >= 0 && at(last) < SILENCING) last--;
		if (last < 0) return NO_SILENCE;
		let first = last;
		while (at(first - 1) >= at(last)) first--;
		return { by: states[first]!.by, endedBy: states[last + 1]?.by ?? 0 };
	}
}
