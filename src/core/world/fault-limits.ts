/** Limits for fault parameters, shared by the `fault` command and the UI. */
export const FAULT_LIMITS = {
	lossPercent: 100,
	/** Maximum clock offset in days, which keeps dates within the range of certificates and calendars. */
	clockDays: 3650,
	/** Allowed range of the slowdown factor for image downloads. */
	slowness: { least: 2, most: 1000 }
} as const;

/** Slowdown factor used if `fault registry slow` doesn't specify one. */
export const DEFAULT_SLOWNESS = 10;
