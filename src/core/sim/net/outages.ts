/** A period in which one machine couldn't reach another. */
export interface NetworkOutage {
	/** The trace event that caused the outage, or 0 if there was no outage. */
	by: number;
	/** The trace event that ended the outage, or 0 if it is ongoing. */
	endedBy: number;
}

export const NO_OUTAGE: NetworkOutage = { by: 0, endedBy: 0 };

/** Rates the link from one machine to another, from 0 (healthy) to 1 (unusable). */
type LinkSeverity = (from: string, to: string) => number;

/** The minimum severity that counts as an outage. Below it, messages still arrive in time. */
const OUTAGE_THRESHOLD = 0.1;
const MAX_STATES = 100;

/** Records the network's state after each change, so that the trace can name the event that caused an outage. */
export class NetworkHistory {
	private readonly states: { by: number; trouble: LinkSeverity }[] = [];

	/** Records the network's state after the trace event `by`. */
	record(by: number, trouble: LinkSeverity): void {
		this.states.push({ by, trouble });
		if (this.states.length > MAX_STATES) this.states.shift();
	}

	/** Returns the ongoing or most recent outage between two machines. */
	between(speaker: string, listener: string): NetworkOutage {
		const { states } = this;
		// Use the worse of the two directions, because a lost request also means a missing response.
		const at = (i: number): number => {
			const trouble = states[i]?.trouble;
			return trouble ? Math.max(trouble(speaker, listener), trouble(listener, speaker)) : 0;
		};
		let last = states.length - 1;
		while (last >= 0 && at(last) < OUTAGE_THRESHOLD) last--;
		if (last < 0) return NO_OUTAGE;
		let first = last;
		while (at(first - 1) >= at(last)) first--;
		return { by: states[first]!.by, endedBy: states[last + 1]?.by ?? 0 };
	}
}
