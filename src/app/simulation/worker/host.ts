import type { FromWorker } from './protocol.ts';

/** The clock, timers and messaging that the driver needs from its environment. */
export interface Host {
	/** Returns monotonic real time, in ms. */
	clock(): number;
	/** Calls `run` after `ms` of real time, and returns a function that cancels the call. */
	after(ms: number, run: () => void): () => void;
	post(message: FromWorker): void;
	/** True on phones and on computers with little memory. */
	isSmallDevice?: boolean;
}

/** Implements `Host.after` with setTimeout. */
export const scheduleTimeout: Host['after'] = (ms, run) => {
	const timer = setTimeout(run, ms);
	return () => clearTimeout(timer);
};
